// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import com.google.common.collect.Lists;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Acknowledge;
import io.holdfast.protocol.v1.Request;
import io.holdfast.server.gateway.admission.ResultSizes;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.FairQueue;
import io.holdfast.server.gateway.log.WindowShare;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.access.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Queue of the requests that one stream has received. It passes them on in order, while the sum of these three is below
 * a window: the requests in progress, their estimated results, and the results that the client has not read. So a
 * client cannot fill the {@link Batcher} alone, and cannot request more than it reads.
 *
 * <p>Requests also wait here while their session has its share of the {@link FairQueue}. Checking a request takes far
 * longer than receiving it, so a burst would otherwise occupy an event loop that other clients need.
 *
 * <p>A request leaves the window when its entry is applied. A command that waits for a lock, for example, does not use
 * the window; its result counts once it exists.
 *
 * <p>Safe for any thread. If a thread is in {@link #pump}, others leave their work to it, and do not wait.
 */
final class RequestWindow implements WindowShare.Window {
    /** Size of the window in bytes: four log entries, so that one client alone can keep the log busy. */
    static final long WINDOW_BYTES = 4L << 20;

    /** Size of the window for large or unread results, while other streams use half of the room for results. */
    private static final long NARROW_BYTES = WINDOW_BYTES / 16;

    /** Estimate above which a result is large. The {@link FairQueue} admits too few smaller ones to fill a node. */
    private static final int LARGE_RESULT_BYTES = 1 << 10;

    /** Maximum number of acknowledgements in a request that {@link #close} forwards. */
    private static final int ACKNOWLEDGED_AT_ONCE = 1_000;

    /** Receiver of the requests. */
    interface Target {
        /**
         * Takes the next request.
         *
         * @param call describes its command or query
         * @param share must be released when the request was applied
         */
        void forward(Request request, Call<?, ?> call, int bytes, WindowShare share);

        /** Closes the session, after the requests that were forwarded. */
        void closeSession(WindowShare share);

        /** Returns whether the session has less than its share of the requests that wait for a batch. */
        boolean hasRoom();

        /** Returns the bytes of results that the client has not read. */
        long unsentBytes();

        /** Returns whether the credentials of the stream are still valid. */
        boolean isValid();

        long user();

        /** Reports that a request could not be forwarded. */
        void failed(RuntimeException failure);

        /** Does the part of {@link WindowShare.Window#withdraw} that concerns the stream. */
        boolean endForResend();
    }

    /**
     * Bytes of all streams of a node.
     *
     * @param waiting requests that wait in their streams
     * @param expected estimates of the large results of requests in progress
     * @param unsent results that clients have not read
     * @param unsentLimit {@code limits.unsent-bytes}
     */
    record Totals(AtomicLong waiting, AtomicLong expected, AtomicLong unsent, long unsentLimit) {
        Totals(long unsentLimit) {
            this(new AtomicLong(), new AtomicLong(), new AtomicLong(), unsentLimit);
        }
    }

    private record Waiting(Request request, int bytes, boolean closesSession) {}

    private final Target target;
    private final ResultSizes sizes;
    private final Totals totals;

    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicLong inProgressBytes = new AtomicLong();
    private final AtomicInteger inProgress = new AtomicInteger();
    /** Number of calls of {@link #pump} that are not served yet. The thread that raises it from 0 serves all. */
    private final AtomicInteger calls = new AtomicInteger();

    /** Part of this stream in {@link Totals#expected}. Only {@link #expect} writes it. */
    private volatile long expectedBytes;

    private final CompletableFuture<@Nullable Void> stopped = new CompletableFuture<>();
    private volatile boolean closed;
    private volatile boolean closesSession;
    private volatile boolean withdrawn;
    private boolean revoked;

    /** Description of the first request, while it waits for room. Only the thread in {@link #pump} uses it. */
    private @Nullable Call<?, ?> firstCall;

    RequestWindow(Target target, ResultSizes sizes, Totals totals) {
        this.target = target;
        this.sizes = sizes;
        this.totals = totals;
    }

    /** Adds a request, which {@link #pump} forwards. */
    void add(Request request) {
        int bytes = request.getSerializedSize();
        waitingBytes.addAndGet(bytes);
        totals.waiting().addAndGet(bytes);
        waiting.add(new Waiting(request, bytes, false));
    }

    /** Closes the session after the requests that wait. */
    void closeSession() {
        closesSession = true;
        waiting.add(new Waiting(Request.getDefaultInstance(), 0, true));
        pump();
    }

    /** Returns the bytes of the requests that wait. */
    long waitingBytes() {
        return waitingBytes.get();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Forwards the requests that the window has room for. */
    void pump() {
        if (calls.getAndIncrement() != 0) {
            return;
        }
        int served = 1;
        do {
            try {
                forwardAll();
            } catch (RuntimeException e) {
                target.failed(e);
            }
            if (closed) {
                stopped.complete(null);
            }
            served = calls.addAndGet(-served);
        } while (served != 0);
    }

    private void forwardAll() {
        for (Waiting next = waiting.peek(); next != null; next = waiting.peek()) {
            if (closed) {
                dropAll();
                return;
            }
            Call<?, ?> call = firstCall != null ? firstCall : describe(next.request());
            firstCall = call;
            int estimate = sizes.estimate(next.request(), call);
            int largeResult = estimate > LARGE_RESULT_BYTES ? estimate : 0;
            long cost = (long) next.bytes() + estimate;
            if (!mayStart(cost, largeResult)) {
                return;
            }
            remove(next);
            if (next.closesSession()) {
                target.closeSession(take(cost, largeResult));
            } else {
                sizes.forwarded(next.request(), call);
                target.forward(next.request(), call, next.bytes(), take(cost, largeResult));
            }
        }
    }

    /** Describes a request for all later steps. Other requests than queries and commands count as an empty command. */
    static Call<?, ?> describe(Request request) {
        return request.hasQuery() ? Kinds.ALL.describe(request.getQuery()) : Kinds.ALL.describe(request.getCommand());
    }

    private void remove(Waiting first) {
        waiting.remove();
        firstCall = null;
        waitingBytes.addAndGet(-first.bytes());
        totals.waiting().addAndGet(-first.bytes());
    }

    /** Forwards only the acknowledgements: the end of the session must not take back items that the client has. */
    private void dropAll() {
        List<Long> received = new ArrayList<>();
        for (Waiting next = waiting.peek(); next != null; next = waiting.peek()) {
            remove(next);
            Request request = next.request();
            if (received.size() < Limits.OUTCOMES_PER_SESSION) {
                received.addAll(request.getCommand().getAcknowledgedList());
                received.addAll(request.getAcknowledge().getSequencesList());
            }
        }
        for (List<Long> part : Lists.partition(received, ACKNOWLEDGED_AT_ONCE)) {
            Request request = Request.newBuilder()
                    .setAcknowledge(Acknowledge.newBuilder().addAllSequences(part))
                    .build();
            target.forward(
                    request, describe(request), request.getSerializedSize(), take(request.getSerializedSize(), 0));
        }
    }

    @Override
    public WindowShare take(long cost, int largeResult) {
        inProgressBytes.addAndGet(cost);
        inProgress.incrementAndGet();
        if (largeResult > 0) {
            expect(largeResult);
        }
        return new WindowShare(this, cost, largeResult);
    }

    /** Counts expected results for the node. A closed window counts none, because its shares may never be released. */
    private synchronized void expect(long bytes) {
        long after = closed ? 0 : expectedBytes + bytes;
        totals.expected().addAndGet(after - expectedBytes);
        expectedBytes = after;
    }

    /** Returns whether other streams use half of the node's room for results, so that full windows could exceed it. */
    private boolean isCrowded(long unsent) {
        return totals.expected().get() + totals.unsent().get() - expectedBytes - unsent > totals.unsentLimit() / 2;
    }

    /**
     * Returns whether the window has room. If no other request is in progress, a request of any cost may start once the
     * unread results are below the window. A request waits for the share of its session only while others are in
     * progress, because their release calls {@link #pump}.
     */
    private boolean mayStart(long cost, int largeResult) {
        long unsent = target.unsentBytes();
        int started = inProgress.get();
        long size = (largeResult > 0 || unsent >= NARROW_BYTES) && isCrowded(unsent) ? NARROW_BYTES : WINDOW_BYTES;
        return unsent < size
                && (started == 0 || inProgressBytes.get() + unsent + cost <= size)
                && (started < FairQueue.SHORT_LANE || target.hasRoom());
    }

    @Override
    public void release(WindowShare share) {
        if (share.largeResult() > 0) {
            expect(-share.largeResult());
        }
        inProgressBytes.addAndGet(-share.cost());
        inProgress.decrementAndGet();
        if (!waiting.isEmpty()) {
            pump();
        }
    }

    @Override
    public long user() {
        return target.user();
    }

    @Override
    public boolean isRevoked() {
        revoked = revoked || (closed && !target.isValid());
        return revoked;
    }

    @Override
    public boolean withdraw() {
        withdrawn = withdrawn || (!closesSession && target.endForResend());
        return withdrawn;
    }

    @Override
    public boolean isWithdrawn() {
        return withdrawn;
    }

    /** Drops the requests that wait, and all that are added later, except for their acknowledgements. */
    void close() {
        closed = true;
        expect(0);
        pump();
    }

    /** Closes the window, and runs an action when no thread can forward a further command. */
    void closeThen(Runnable action) {
        close();
        var _ = stopped.thenRun(action);
    }
}
