// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Estimates how long keep-alives wait for overloaded event loops. That time passes in the sockets, so the node cannot
 * measure it for a keep-alive. It measures the turns of a loop instead, with at most one probe at a time.
 *
 * <p>Safe for any thread.
 */
final class LoopLag {
    /** Shortest probe that counts. Below it, a client can still replace a failed connection in its grace period. */
    private static final long LEAST_MILLIS = 200;

    private static final long MOST_MILLIS = 1_600;

    /** Time after which the estimate is halved. Each change of it costs a notice to each client. */
    private static final long HALF_LIFE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long SPACING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final LongSupplier nanoTime;
    private volatile boolean isProbing;
    private volatile long probedAt;
    private long peakMillis;
    private long peakAt;

    /** @param nanoTime the clock, as {@link System#nanoTime} */
    LoopLag(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.peakAt = nanoTime.getAsLong();
        this.probedAt = peakAt - SPACING_NANOS;
    }

    /** Begins a probe if one is due. It covers the rest of the loop's turn, and the whole next one. */
    void probe(ScheduledExecutorService loop) {
        if (isDue() && begin()) {
            afterTurn(loop, () -> afterTurn(loop, this::end));
        }
    }

    private void afterTurn(ScheduledExecutorService loop, Runnable task) {
        try {
            // Unlike execute, this lets the loop poll its sockets between the tasks.
            var _ = loop.schedule(task, 0, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            end(); // the port is closing
        }
    }

    private boolean isDue() {
        return !isProbing && nanoTime.getAsLong() - probedAt >= SPACING_NANOS;
    }

    private synchronized boolean begin() {
        if (!isDue()) {
            return false;
        }
        probedAt = nanoTime.getAsLong();
        isProbing = true;
        return true;
    }

    private synchronized void end() {
        var _ = recentMillis();
        isProbing = false;
    }

    /** Returns 0, or 400 to 3,200 ms. That is twice the recent probes, because turns grow while the notice travels. */
    synchronized int millis() {
        return (int) (2 * recentMillis());
    }

    /** Returns the decayed peak, after the probe in progress has raised or renewed it. */
    private long recentMillis() {
        long now = nanoTime.getAsLong();
        long age = isProbing ? Math.min(MOST_MILLIS, TimeUnit.NANOSECONDS.toMillis(now - probedAt)) : 0;
        long rounded = Long.highestOneBit(age / LEAST_MILLIS) * LEAST_MILLIS;
        long decayed = peakMillis >> Math.min(Long.SIZE - 1, (now - peakAt) / HALF_LIFE_NANOS);
        if (rounded < decayed && decayed >= LEAST_MILLIS) {
            return decayed;
        }
        peakMillis = rounded;
        peakAt = now;
        return rounded;
    }
}
