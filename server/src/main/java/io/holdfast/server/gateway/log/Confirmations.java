// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Confirms for keep-alives that this node still leads. The next batch does that at no cost. If none is in sight, or if
 * it is late, a round does it, which needs no disk and delays no command. So slow writes shorten no lease.
 *
 * <p>One thread calls {@link #tick}. The other methods are safe for any thread.
 */
public final class Confirmations {
    /** Time for which a keep-alive waits for its batch alone. */
    static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long STEP_MILLIS = 100;

    /** Has the keep-alives of the last 200 ms, and those that wait for a batch. Their streams bound these. */
    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

    private final LongSupplier nanoTime;
    /** Longest time of a confirmation since the last tick; negative if there was none. */
    private final AtomicLong longestNanos = new AtomicLong(-1);

    private CompletableFuture<Void> round = CompletableFuture.completedFuture(null);
    private volatile long recentNanos;

    private final class Waiting {
        /** Time from which it needs a confirmation. */
        final long since;

        final AtomicBoolean isDone = new AtomicBoolean();
        final LeaderTerm term;
        final Runnable action;
        // Both are set before the queue publishes this object.
        BooleanSupplier isAbandoned = () -> false;
        Runnable leaveBatcher = () -> {};

        Waiting(LeaderTerm term, long delayNanos, Runnable action) {
            this.since = nanoTime.getAsLong() + delayNanos;
            this.term = term;
            this.action = action;
        }

        void confirm() {
            if (isDone.compareAndSet(false, true)) {
                longestNanos.accumulateAndGet(Math.max(0, nanoTime.getAsLong() - since), Math::max);
                action.run();
            }
        }

        /** Returns whether it needs no confirmation any more, and then removes its callback from the batcher. */
        boolean retire() {
            boolean isOver = isDone.get() || isAbandoned.getAsBoolean();
            if (isOver) {
                leaveBatcher.run();
            }
            return isOver;
        }
    }

    /** @param nanoTime the clock, as {@link System#nanoTime} */
    public Confirmations(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Adds an action that runs once, after a majority has confirmed the term. It must not block.
     *
     * @return the callback for the next batch
     */
    public Runnable add(LeaderTerm term, Runnable action) {
        Waiting added = new Waiting(term, 0, action);
        waiting.add(added);
        return added::confirm;
    }

    /**
     * Adds such an action, and passes its callback to the batcher. The callback leaves the batcher at the first tick
     * after a round has confirmed it or its stream has closed, so callbacks do not pile up while no batch commits.
     *
     * @param delayNanos the time for which it begins no round, so that more keep-alives share one
     */
    public void add(
            LeaderTerm term, Batcher batcher, long delayNanos, BooleanSupplier isStreamClosed, Runnable action) {
        Waiting added = new Waiting(term, delayNanos, action);
        GatewayRequest.CommitCallback callback = new GatewayRequest.CommitCallback(added::confirm);
        added.isAbandoned = isStreamClosed;
        added.leaveBatcher = () -> batcher.remove(callback);
        batcher.addLazily(callback);
        waiting.add(added);
    }

    /** Returns the time that confirmations have taken recently, rounded down to 100 ms. */
    public int recentMillis() {
        return (int) (TimeUnit.NANOSECONDS.toMillis(recentNanos) / STEP_MILLIS * STEP_MILLIS);
    }

    /** Begins a round if a keep-alive is overdue, and no round is in progress. */
    public void tick(LeaderTerm term) {
        tick(term, OVERDUE_NANOS);
    }

    /** Begins a round at once if the batcher is idle. Requests a batch if rounds fail, as while the voters change. */
    public void tick(LeaderTerm term, Batcher batcher) {
        tick(term, batcher.isIdle() ? 0 : OVERDUE_NANOS);
        if (round.isCompletedExceptionally() && batcher.isWaiting()) {
            batcher.flush();
        }
    }

    private void tick(LeaderTerm term, long patienceNanos) {
        long longest = longestNanos.getAndSet(-1);
        if (longest >= 0) {
            recentNanos = (3 * recentNanos + longest) / 4; // a single pause must not delay the next failover for long
        }
        waiting.removeIf(each -> each.retire() || each.term.term() != term.term());
        if (round.isDone() && isAnyDue(nanoTime.getAsLong() - patienceNanos)) {
            // The list comes first, because a round confirms only the keep-alives that arrived before it began.
            List<Waiting> earlier = waiting.stream()
                    .filter(each -> each.term.term() == term.term())
                    .toList();
            round = term.log().confirmTerm().thenRun(() -> earlier.forEach(Waiting::confirm));
        }
    }

    private boolean isAnyDue(long time) {
        for (Waiting each : waiting) {
            if (time - each.since >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Drops the keep-alives that wait, because their streams end. */
    public void clear() {
        waiting.clear();
    }
}
