// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.function.LongSupplier;

/**
 * Estimates how scarce processors are, from the recent entries of the applying thread. Its waits for the disk and the
 * collector count too. Times are monotonic nanoseconds. Not thread-safe.
 */
final class ProcessorWaits {
    /** Share of the sums that stays with each entry. CPU throttling causes few but long waits. */
    private static final double KEPT = 63.0 / 64;

    private final LongSupplier threadClock;
    private boolean hasBegun;
    private long begunAt;
    private long usedBefore;
    private double elapsed;
    private double used;

    /** @param threadClock returns the processor time of the calling thread; a constant if it is unknown */
    ProcessorWaits(LongSupplier threadClock) {
        this.threadClock = threadClock;
    }

    static ProcessorWaits ofThisJvm() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return new ProcessorWaits(
                threads.isCurrentThreadCpuTimeSupported() ? threads::getCurrentThreadCpuTime : () -> 0);
    }

    /** Notes that the calling thread begins to apply an entry. */
    void begin(long now) {
        hasBegun = true;
        begunAt = now;
        usedBefore = threadClock.getAsLong();
    }

    /** Notes that the same thread has applied the entry. */
    void end(long now) {
        if (hasBegun) {
            hasBegun = false;
            used = KEPT * used + (double) (threadClock.getAsLong() - usedBefore);
            elapsed = KEPT * elapsed + (double) (now - begunAt);
        }
    }

    /** Returns the time of waiting for each unit of processor time: 0 on an idle machine, or if it is unknown. */
    double share() {
        return used <= 0 ? 0 : Math.max(0, elapsed / used - 1);
    }
}
