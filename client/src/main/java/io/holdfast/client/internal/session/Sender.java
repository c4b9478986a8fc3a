// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.concurrent.StackSpace;
import io.holdfast.protocol.v1.Recall;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Requests;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of a session: assigns sequence numbers, builds frames, and sends requests again after a reconnect.
 *
 * <p>The class works like a combining queue. A thread that finds no other sending thread sends the requests of all
 * threads. Other threads only add their requests. So a single caller sends from its own thread without a handover, and
 * many callers share frames without a batching delay. {@code turns} counts the calls of {@link #drain} that were not
 * served yet. The thread that increments it from zero is the sender until it is zero again. Only that thread uses the
 * fields below it.
 *
 * <p>While many requests are in flight, a caller hands its turn over to the thread of the transport. More requests then
 * share a frame, and their callers need no check of their stack for sending.
 *
 * <p>The sender can be any thread of the application, and can fail at any point, for example because memory is
 * exhausted. So each step can be repeated after a failure. A failure ends the connection but not the session: the next
 * connection sends all requests again that are in flight.
 */
final class Sender {
    /** Maximum number of requests in a frame. Later requests are part of the next frame. */
    private static final int MOST_PER_FRAME = 1_024;

    /** Number of requests in flight from which callers hand their turn over. */
    private static final int BUSY_REQUESTS = 8;

    private final Session session;
    private final Outbox outbox;
    private final InFlight inFlight;
    private final Acknowledgements received;
    private final AtomicLong keepAliveDue = new AtomicLong();
    private final AtomicBoolean closeDue = new AtomicBoolean();
    private volatile @Nullable Connection attached;
    private volatile @Nullable Supplier<RuntimeException> ended;
    private volatile @Nullable Throwable fault;
    private final AtomicReference<@Nullable Overdue> rejecting = new AtomicReference<>();

    /** True while the turn waits for the thread of the transport. The thread that resets it is the sender. */
    private final AtomicBoolean handedOver = new AtomicBoolean();

    private final AtomicInteger turns = new AtomicInteger();
    private final ArrayDeque<PendingRequest> again = new ArrayDeque<>();
    /**
     * A request that was removed from the outbox and is not in flight yet. The field keeps it, and its sequence number,
     * after a failure between these steps.
     */
    private @Nullable PendingRequest begun;

    private @Nullable Connection active;
    private @Nullable PendingRequest carried;
    private long lastSequence;
    private long lastQuery;

    /**
     * Condition for requests that have waited too long.
     *
     * @param now the current time of the session's clock
     * @param nanos the time after which an unsent request fails
     * @param reason creates the exception from the waiting time of the request in nanoseconds
     */
    record Overdue(long now, long nanos, LongFunction<RuntimeException> reason) {
        private boolean includes(PendingRequest pending) {
            return now - pending.queuedAt() >= nanos;
        }

        private Completion.Failed failed(PendingRequest pending) {
            long waited = now - pending.queuedAt();
            return new Completion.Failed(() -> reason.apply(waited));
        }
    }

    Sender(Session session, Outbox outbox, InFlight inFlight, Acknowledgements received) {
        this.session = session;
        this.outbox = outbox;
        this.inFlight = inFlight;
        this.received = received;
    }

    /** Uses a connection from now on. Unless it is the last one, sends the requests without an outcome again first. */
    void attach(Connection connection) {
        fault = null;
        attached = connection;
        drain();
    }

    void detach() {
        attached = null;
        drain();
    }

    void keepAlive(long nonce) {
        keepAliveDue.set(nonce);
        drain();
    }

    /** Ends the session after the requests that were sent so far. */
    void close() {
        closeDue.set(true);
        drain();
    }

    /** Ends the sender. All current and future requests fail with this exception. */
    void end(Supplier<RuntimeException> reason) {
        if (ended == null) {
            ended = reason;
        }
        drain();
    }

    /** Fails the unsent requests that have waited too long. The session continues. */
    void rejectUnsent(Overdue overdue) {
        rejecting.set(overdue);
        drain();
    }

    /** Returns the error of a thread that has sent requests over the current connection, or null if there was none. */
    @Nullable
    Throwable fault() {
        return fault;
    }

    /** Returns whether no thread is sending. */
    boolean isIdle() {
        return turns.get() == 0;
    }

    void drain() {
        drain(false);
    }

    /**
     * Sends all requests that can be sent. If another thread is sending, the method returns immediately, and that
     * thread also sends the requests of this one.
     *
     * <p>The method never throws an exception, because the other threads would then lose their sender. A thread with
     * too little stack leaves the requests to the next thread, at the latest to the session thread.
     *
     * @param hasStack whether this thread is a caller that is known to have enough stack
     */
    void drain(boolean hasStack) {
        if (!take(hasStack)) {
            return;
        }
        Connection connection = attached;
        if (hasStack && connection != null && inFlight.count() >= BUSY_REQUESTS) {
            handOver(connection);
        } else {
            serveTurns();
        }
    }

    private void handOver(Connection connection) {
        handedOver.set(true);
        try {
            connection.runOnTransport(this::serveHandedOver);
        } catch (Throwable e) { // memory is exhausted
            serveHandedOver();
        }
    }

    /** Sends now if a caller has handed its turn over. The calling thread must have enough stack. */
    void serveHandedOver() {
        if (handedOver.getAndSet(false)) {
            serveTurns();
        }
    }

    private void serveTurns() {
        int served = 1;
        do {
            try {
                serve();
            } catch (Throwable e) {
                fault = e; // nothing else here, because memory may be exhausted; the session thread handles the failure
                if (ended != null) {
                    Thread.onSpinWait();
                    continue; // retry, because all requests must be completed after the end of the session
                }
            }
            served = turns.addAndGet(-served);
        } while (served != 0);
    }

    /** Returns whether this thread has become the sender. */
    private boolean take(boolean hasStack) {
        boolean able = hasStack;
        while (true) {
            int now = turns.get();
            if (now == 0 && !able) {
                able = StackSpace.isEnoughToSend();
                if (!able) {
                    return false;
                }
            } else if (turns.compareAndSet(now, now + 1)) {
                return now == 0;
            }
        }
    }

    private void serve() {
        Supplier<RuntimeException> reason = ended;
        if (reason != null) {
            Completion.Failed failed = new Completion.Failed(reason);
            again.clear();
            carried = null;
            if (begun != null) {
                begun.complete(failed);
                begun = null;
            }
            inFlight.drain(pending -> pending.complete(failed));
            outbox.drain(pending -> pending.complete(failed));
            return;
        }
        Overdue overdue = rejecting.getAndSet(null);
        if (overdue != null) {
            outbox.drainWhile(overdue::includes, pending -> pending.complete(overdue.failed(pending)));
        }
        Connection connection = attached;
        if (connection != null && connection != active) {
            active = connection;
            carried = null;
            again.clear();
            received.reconnected();
            inFlight.drainCursorQueries(pending -> pending.complete(new Completion.Failed(CursorLostException::new)));
            again.addAll(inFlight.inOrder());
        }
        if (connection != null && fault == null) {
            // After a failure, the sequence may have a gap. So the sender waits for the next connection.
            sendOver(connection);
        }
    }

    private void sendOver(Connection connection) {
        long nonce = keepAliveDue.getAndSet(0);
        if (nonce != 0) {
            Lease lease = session.lease();
            connection.sendKeepAlive(nonce, lease != null && lease.isIdleAt(nonce));
        }
        while (connection.isReady()) {
            Requests frame = nextFrame();
            if (frame.getRequestsCount() == 0) {
                break;
            }
            session.use(); // its requests are in flight now, so a keep-alive sees either them or this use
            connection.send(frame);
        }
        if (closeDue.getAndSet(false)) {
            connection.sendClose(received.seal());
        }
    }

    /**
     * Returns a frame with as many requests as its budget allows, or with one larger request. A request that does not
     * fit is kept for the next frame.
     */
    private Requests nextFrame() {
        Requests.Builder frame = Requests.newBuilder();
        int room = session.limits().frameBudget();
        while (frame.getRequestsCount() < MOST_PER_FRAME) {
            PendingRequest next = next();
            if (next == null) {
                break;
            }
            Request request = requestFor(next);
            int cost = SessionLimits.costOf(request.getSerializedSize());
            if (cost > room && frame.getRequestsCount() > 0) {
                carried = next;
                break;
            }
            room -= cost;
            frame.addRequests(request);
        }
        Request acknowledge = room > 0 ? received.urgentRequest(lastSequence) : null;
        if (acknowledge != null) {
            frame.addRequests(acknowledge);
        }
        return frame.build();
    }

    /**
     * Returns the message to send. For a command that the cluster has already received, this is a request for its
     * outcome.
     */
    private Request requestFor(PendingRequest pending) {
        Connection over = active;
        if (over == null || pending.isQuery() || pending.number() > over.received()) {
            return pending.isGivenUp() ? pending.placeholder() : pending.request();
        }
        return Request.newBuilder()
                .setRecall(Recall.newBuilder().setSequence(pending.number()))
                .build();
    }

    private @Nullable PendingRequest next() {
        PendingRequest next = carried;
        carried = null;
        if (next != null) {
            return next;
        }
        for (PendingRequest old = again.poll(); old != null; old = again.poll()) {
            if (!old.isDone()) {
                return old;
            }
        }
        return nextNew();
    }

    private @Nullable PendingRequest nextNew() {
        SessionLimits limits = session.limits();
        boolean trusted = session.state() == SessionState.CONNECTED;
        while (begun != null || inFlight.count() < limits.maxInFlight()) {
            if (begun == null) {
                begun = outbox.poll(inFlight.waits() < limits.maxWaiting(), trusted);
            }
            PendingRequest next = begun;
            if (next == null) {
                return null;
            }
            boolean goes = next.number() > 0 || (!refusedAsTooLarge(next, limits) && number(next));
            if (goes) {
                next.build(received);
                inFlight.add(next);
            }
            begun = null;
            if (goes) {
                return next;
            }
        }
        return null;
    }

    /**
     * Fails a request that does not fit into a frame, because it would break every connection. Returns false if it
     * fits.
     */
    private static boolean refusedAsTooLarge(PendingRequest pending, SessionLimits limits) {
        int bytes = pending.encodedBytes();
        if (limits.fitsFrame(bytes)) {
            return false;
        }
        if (pending.withdraw()) {
            pending.complete(new Completion.Failed(() -> new IllegalArgumentException(
                    "This call has " + bytes + " bytes when encoded; a frame of the cluster has at most "
                            + limits.maxFrameBytes() + ". It was not sent. Send a smaller value, or several calls.")));
        }
        return true;
    }

    /**
     * Assigns the next sequence number or query id. Returns false if the request was withdrawn; it then uses no number.
     */
    private boolean number(PendingRequest pending) {
        if (pending.isQuery()) {
            return pending.assign(++lastQuery);
        }
        if (!pending.assign(lastSequence + 1)) {
            return false;
        }
        lastSequence++;
        return true;
    }
}
