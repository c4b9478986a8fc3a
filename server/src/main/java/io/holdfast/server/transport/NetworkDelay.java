// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Estimates the round trip of the network to one follower, as the shortest call of the last two to four seconds. Slow
 * disks and busy processors must not count, because more requests would make them slower. Safe for any thread.
 */
class NetworkDelay {
    /** Shortest round trip of a slow network. */
    static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Time between two probes of an idle {@link ControlLink}. */
    static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final LongSupplier nanoTime;
    private long periodBegan;
    private long shortest;
    private long shortestBefore;

    /** @param nanoTime the clock, as {@link System#nanoTime} */
    NetworkDelay(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.periodBegan = nanoTime.getAsLong() - PERIOD_NANOS;
    }

    /** Notes the time of a call that needs no disk. Each period begins with such a call. */
    synchronized void probed(long nanos) {
        long now = nanoTime.getAsLong();
        if (now - periodBegan >= PERIOD_NANOS) {
            periodBegan = now - nanos;
            shortestBefore = shortest;
            shortest = nanos;
        }
        called(nanos);
    }

    /** Notes the time of any call. It can only lower the estimate. */
    synchronized void called(long nanos) {
        shortest = Math.min(shortest, nanos);
    }

    /** Returns the round trip in nanoseconds; 0 if the network is fast, or was probed only in one period. */
    synchronized long nanos() {
        long nanos = Math.min(shortest, shortestBefore);
        return nanos < SLOW_NANOS ? 0 : nanos;
    }

    private synchronized boolean responds() {
        return nanoTime.getAsLong() - periodBegan < 3 * PERIOD_NANOS;
    }

    /** Returns {@link #nanos} for the nearest majority that responds, from the delays of all other voters. */
    static long ofMajority(List<NetworkDelay> others) {
        return others.stream()
                .filter(NetworkDelay::responds)
                .mapToLong(NetworkDelay::nanos)
                .sorted()
                .limit((others.size() + 1) / 2)
                .max()
                .orElse(0);
    }
}
