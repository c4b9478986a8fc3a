// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.concurrent.StackSpace;
import io.holdfast.client.internal.transport.Observers;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Cancel;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.Results;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.protocol.v1.Welcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A session with the cluster. Requests that are submitted before the session is open wait for it. A lost session is
 * never opened again; the client replaces it by another one. This class is thread-safe.
 */
public final class Session {
    // This file is long because each way to submit a request must agree with the end of the session.

    private final LongSupplier nanoTime;
    private final int maxQueued;
    private final Observers observers;
    private final AtomicReference<SessionLimits> limits;
    private final AtomicReference<@Nullable BiConsumer<Command, Reply>> replyObserver;
    private final Outbox outbox = new Outbox();
    private final InFlight inFlight = new InFlight();
    private final Acknowledgements received = new Acknowledgements();
    private final StreamCuts cuts = new StreamCuts(inFlight);
    private final Sender sender = new Sender(this, outbox, inFlight, received);
    private volatile List<Long> lostReceived = List.of();
    private volatile @Nullable SessionKey lost;
    private volatile @Nullable SessionKey key;
    private volatile @Nullable Lease lease;
    private volatile @Nullable Supplier<RuntimeException> refusal;
    private volatile Runnable afterRest = () -> {};

    /** Creates the first session of a client. */
    Session(LongSupplier nanoTime, int maxQueued, Observers observers) {
        this(nanoTime, maxQueued, observers, new AtomicReference<>(SessionLimits.UNKNOWN), new AtomicReference<>());
    }

    private Session(
            LongSupplier nanoTime,
            int maxQueued,
            Observers observers,
            AtomicReference<SessionLimits> limits,
            AtomicReference<@Nullable BiConsumer<Command, Reply>> replyObserver) {
        this.replyObserver = replyObserver;
        this.observers = observers;
        this.nanoTime = nanoTime;
        this.maxQueued = maxQueued;
        this.limits = limits;
    }

    /** Creates a later session of the same client. All of them have the limits of the last {@code Welcome}. */
    Session later() {
        return new Session(nanoTime, maxQueued, observers, limits, replyObserver);
    }

    /** Tells the session that replaces this lost one what its {@code Hello} must report. */
    void handOver(Session next) {
        SessionKey current = key;
        next.lost = current == null ? lost : current;
        List<Long> all = current == null ? lostReceived : sealReceived();
        next.lostReceived = all.subList(Math.max(0, all.size() - Limits.LOST_RECEIVED), all.size());
    }

    /** Returns the current state. A session that is not open yet is {@link SessionState#LOST}. */
    public SessionState state() {
        Lease current = lease;
        return current == null ? SessionState.LOST : current.state(nanoTime.getAsLong());
    }

    /** Returns a number that grows before a suspension ends. Read it after {@link #state}, to miss no suspension. */
    public long lateAnswers() {
        Lease current = lease;
        return current == null ? 0 : current.lateAnswers();
    }

    /** Returns the number of the session in the cluster, or 0 if it is not open yet. */
    public long id() {
        SessionKey current = key;
        return current == null ? 0 : current.getSession();
    }

    public SessionLimits limits() {
        return limits.get();
    }

    @Nullable
    SessionKey key() {
        return key;
    }

    /**
     * Returns the key of the lost session that the cluster must end before it opens this one, or null if there is none.
     */
    @Nullable
    SessionKey lost() {
        return lost;
    }

    /** Returns the returnable outcomes of the {@linkplain #lost lost session} that the cluster must not take back. */
    List<Long> lostReceived() {
        return lostReceived;
    }

    /** Accepts no further returnable outcome, and returns those to report; see {@link Acknowledgements#seal}. */
    List<Long> sealReceived() {
        return received.seal();
    }

    /** Returns the lease, or null if the session is not open yet. */
    @Nullable
    Lease lease() {
        return lease;
    }

    /** Handles the {@code Welcome} of a connection. The first one opens the session. */
    void welcomed(Welcome welcome, long helloAt) {
        limits.set(SessionLimits.of(welcome));
        long ttl = TimeUnit.MILLISECONDS.toNanos(welcome.getTtlMillis());
        long grace = TimeUnit.MILLISECONDS.toNanos(welcome.getGraceMillis());
        Lease current = lease;
        if (current == null) {
            // The cluster opens a session with a log entry. So the answer proves that a leader has received a message
            // after Hello was sent. The Welcome for an existing session proves nothing, so its lease needs a
            // keep-alive.
            lease = new Lease(ttl, grace, helloAt);
            key = welcome.getSession();
            refusal = null;
        } else {
            current.adjust(ttl, grace);
        }
    }

    StreamCuts cuts() {
        return cuts;
    }

    void attach(Connection connection) {
        cuts.resumed(connection.received());
        sender.attach(connection);
    }

    void detach() {
        sender.detach();
    }

    /** Returns whether no thread sends. After {@link #detach}, none uses the last connection again then. */
    boolean isSenderIdle() {
        return sender.isIdle();
    }

    /** Ends the session after the requests that were sent so far. */
    void close() {
        sender.close();
    }

    /** Sends a keep-alive over the connection of the session. */
    void keepAlive(long nonce) {
        sender.keepAlive(nonce);
    }

    /** Extends the lease after the leader has answered a keep-alive, and sends guarded commands that were held back. */
    void keepAliveAnswered(KeepAliveAnswer answer) {
        Lease current = lease;
        if (current != null) {
            current.answered(answer.getNonce(), nanoTime.getAsLong());
            current.beginRest(answer.getNonce(), TimeUnit.MILLISECONDS.toNanos(answer.getRestMillis()));
            flush();
        }
    }

    /** Notes that something depends on frequent keep-alives now. This ends a rest. */
    void use() {
        Lease current = lease;
        if (current != null && !current.isUsed()) {
            StackSpace.requireToQueue(); // an overflow between the next steps would leave the session thread asleep
            if (current.use(nanoTime.getAsLong())) {
                afterRest.run();
            }
        }
    }

    /** Sets the action for a rest that a use ends early. It must not block. */
    void afterRest(Runnable action) {
        afterRest = action;
    }

    /** Returns whether the session has had a rest since its last use, and no call waits to be sent. */
    boolean isIdle() {
        Lease current = lease;
        return current != null && current.isIdle() && outbox.isEmpty();
    }

    boolean awaitsResults() {
        return !inFlight.isEmpty();
    }

    /** Sends requests that were held back, and urgent acknowledgements. */
    void flush() {
        if (!outbox.isEmpty() || received.isUrgent()) {
            sender.drain();
        }
    }

    void transportReady() {
        sender.drain();
    }

    /**
     * Completes requests with their results. Ignores results that were already received. Returnable outcomes are
     * acknowledged before the request completes, because the caller must not see an item that the cluster may still
     * give to another client.
     *
     * @param afterSending runs a task after the transport has written all previous messages
     */
    void complete(Results results, Executor afterSending) {
        List<Runnable> acknowledged = new ArrayList<>();
        for (Result result : results.getResultsList()) {
            if (result.hasOutcome()) {
                // First, because this can fail when memory is exhausted.
                Completion.CommandOutcome outcome = new Completion.CommandOutcome(result.getOutcome());
                if (result.getOutcome().getDone().hasReturnable()) {
                    accept(result.getId(), outcome, acknowledged);
                } else {
                    complete(result.getId(), outcome);
                }
            } else if (result.hasAnswer()) {
                Completion answered = new Completion.QueryAnswer(result.getAnswer());
                PendingRequest pending = inFlight.removeQuery(result.getId());
                if (pending != null) {
                    pending.complete(answered);
                }
            } else if (result.hasParked()) {
                inFlight.parked(result.getId());
            }
        }
        flush();
        if (!acknowledged.isEmpty()) {
            sender.serveHandedOver(); // sends the acknowledgements before the callers continue
            afterSending.execute(() -> acknowledged.forEach(Runnable::run));
        }
    }

    private void complete(long sequence, Completion.CommandOutcome outcome) {
        PendingRequest pending = inFlight.removeCommand(sequence);
        if (pending != null) {
            acknowledge(sequence, false);
            observe(pending, outcome);
            pending.complete(outcome);
        }
    }

    /** Accepts a returnable outcome, unless the session ends without it. Its request then fails with the session. */
    private void accept(long sequence, Completion.CommandOutcome outcome, List<Runnable> acknowledged) {
        PendingRequest pending;
        synchronized (received) {
            pending = received.isSealed() ? null : inFlight.removeCommand(sequence);
            if (pending == null) {
                return;
            }
            acknowledge(sequence, true);
            acknowledged.add(() -> pending.complete(outcome));
        }
        observe(pending, outcome);
        pending.arrived(outcome); // now, because later outcomes of the frame complete before this one
    }

    /**
     * Sets the one observer of this session and its successors. It gets each command that took effect, with its
     * reply, before the caller does. It runs on the transport's thread, and must not block or throw.
     */
    public void observeReplies(BiConsumer<Command, Reply> observer) {
        replyObserver.set(observer);
    }

    private void observe(PendingRequest pending, Completion.CommandOutcome completion) {
        BiConsumer<Command, Reply> observer = replyObserver.get();
        if (observer != null && completion.outcome().hasDone()) {
            observer.accept(pending.request().getCommand(), completion.outcome().getDone());
        }
    }

    private void acknowledge(long sequence, boolean isReturnable) {
        try {
            received.add(sequence, isReturnable);
        } catch (OutOfMemoryError e) {
            // Ignored, because a caller waits for the result. The cluster keeps the outcome until the session ends.
        }
    }

    /** Returns the error of a thread that has sent requests over the current connection, or null if there was none. */
    @Nullable
    Throwable sendingFault() {
        return sender.fault();
    }

    /**
     * Submits a request. It is sent as soon as possible.
     *
     * @param bounded whether the request fails if too many requests already wait
     * @throws StackOverflowError if this thread has too little stack to leave the request to another thread; the
     *     request is not sent
     */
    public PendingRequest submit(PendingRequest pending, boolean bounded) {
        boolean sends = sender.isIdle() && StackSpace.isEnoughToSend();
        if (!sends) {
            StackSpace.requireToQueue();
            use(); // the session thread may have to send the request
        }
        enqueue(pending, bounded, sends);
        return pending;
    }

    /**
     * Submits a request like {@link #submit}. The cluster may grant something to the caller.
     *
     * @throws StackOverflowError if this thread has too little stack to release the grant later; the request is not
     *     sent
     */
    public void submitWait(PendingRequest pending, boolean bounded) {
        boolean sends = sender.isIdle();
        if (sends) {
            StackSpace.requireToSend();
        } else {
            StackSpace.requireToWait();
        }
        enqueue(pending, bounded, sends);
    }

    private void enqueue(PendingRequest pending, boolean bounded, boolean hasStack) {
        ObservedRequests.begin(observers, pending);
        Supplier<RuntimeException> refused = refusal;
        if (refused != null) {
            pending.complete(new Completion.Failed(refused));
            return;
        }
        pending.queued(nanoTime.getAsLong());
        if (outbox.offer(pending, bounded ? maxQueued : Integer.MAX_VALUE)) {
            sender.drain(hasStack);
        } else {
            pending.complete(new Completion.Failed(() -> new ResourceExhaustedException(
                    maxQueued + " asynchronous calls of this client already wait to be sent. Wait until some of them "
                            + "are complete, or increase maxQueuedCalls.",
                    "maxQueuedCalls")));
        }
    }

    /** Cancels a command that nobody waits for. If it was already sent, asks the cluster to end its wait. */
    public void cancel(PendingRequest pending) {
        if (pending.isDone()) {
            return;
        }
        if (pending.withdraw()) {
            pending.complete(new Completion.Withdrawn());
        } else {
            Cancel cancel = Cancel.newBuilder().setSequence(pending.number()).build();
            enqueue(PendingRequest.command(Command.newBuilder().setCancel(cancel)), false, false);
        }
    }

    /** Fails all calls immediately until the session is open. */
    void refuse(Supplier<RuntimeException> reason) {
        refusal = reason;
    }

    /** Returns whether there are unsent requests. */
    boolean hasUnsent() {
        return !outbox.isEmpty();
    }

    /**
     * Fails the unsent requests that have waited too long for the session.
     *
     * @param now the current time of the session's clock
     * @param nanos maximum waiting time of a request since its submission
     * @param reason creates the exception from the waiting time of the request in nanoseconds
     */
    void failUnsent(long now, long nanos, LongFunction<RuntimeException> reason) {
        sender.rejectUnsent(new Sender.Overdue(now, nanos, reason));
    }

    /** Marks the session as lost. All requests without a result fail. */
    void lose(String why) {
        end(() -> new SessionLostException("Session " + id() + " was lost: " + why
                + " The command may or may not have taken effect. New calls use a new session, which holds none of "
                + "the grants of this one."));
    }

    /** Ends the session in this client. All current and future requests fail with this exception. */
    void end(Supplier<RuntimeException> reason) {
        Lease current = lease;
        if (current != null) {
            current.lose();
        }
        sender.end(reason);
    }
}
