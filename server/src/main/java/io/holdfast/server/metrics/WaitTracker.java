// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Measures operations while they run. A timer records an operation at its end, so it shows nothing while one hangs.
 *
 * <p>Each thread runs one operation at a time. Safe for any thread; no method blocks.
 */
public final class WaitTracker {
    /** Time for which {@link #slowestNanos} includes an operation that has ended. */
    static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Duration below which an operation leaves no record, so that threads share no memory for fast ones. */
    private static final long FAST_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long IDLE = Long.MIN_VALUE;

    private final LongSupplier nanos;
    private final List<Wait> waits = new CopyOnWriteArrayList<>();
    private final ThreadLocal<Wait> ofThread = ThreadLocal.withInitial(this::register);
    private long slowest;
    private long slowestAt;

    /** Operation of one thread. */
    public final class Wait {
        private final Thread thread = Thread.currentThread();
        private final AtomicLong since = new AtomicLong(IDLE);

        private Wait() {}

        /** Ends the operation, and returns its nanoseconds. */
        public long end() {
            long now = nanos.getAsLong();
            long took = now - since.get();
            if (took >= FAST_NANOS) {
                ended(took, now);
            }
            since.lazySet(IDLE);
            return took;
        }
    }

    /** @param nanos the monotonic clock */
    public WaitTracker(LongSupplier nanos) {
        this.nanos = nanos;
    }

    private Wait register() {
        waits.removeIf(wait -> !wait.thread.isAlive());
        Wait wait = new Wait();
        waits.add(wait);
        return wait;
    }

    /** Begins an operation of this thread. The same thread must end it. */
    public Wait begin() {
        Wait wait = ofThread.get();
        wait.since.lazySet(nanos.getAsLong());
        return wait;
    }

    private synchronized void ended(long took, long now) {
        if (took >= recentNanos(now)) {
            slowest = took;
            slowestAt = now;
        }
    }

    private synchronized long recentNanos(long now) {
        return now - slowestAt < RECENT_NANOS ? slowest : 0;
    }

    /** Returns the nanoseconds since the oldest running operation began; 0 if none runs. */
    public long waitingNanos() {
        long now = nanos.getAsLong();
        long longest = 0;
        for (Wait wait : waits) {
            long since = wait.since.get();
            if (since != IDLE) {
                longest = Math.max(longest, now - since);
            }
        }
        return longest;
    }

    /** Returns the nanoseconds of the slowest operation that runs, or that has ended in the last two seconds. */
    public long slowestNanos() {
        return Math.max(waitingNanos(), recentNanos(nanos.getAsLong()));
    }
}
