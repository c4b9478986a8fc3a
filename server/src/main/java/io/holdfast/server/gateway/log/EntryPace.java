// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import java.util.function.LongSupplier;

/**
 * Chooses the budget of work of the next entries from the time that a unit of work took recently. An entry should take
 * at most about {@link #ENTRY_NANOS} to apply, even on a busy processor. The budget is part of the entry, so all nodes
 * stop at the same item.
 *
 * <p>The thread that applies entries reports their times. Any thread may read the budget.
 */
public final class EntryPace {
    /** Units of work for the queries of an entry after which another thread answers the remaining ones. */
    public static final long QUERY_UNITS = 6_000;

    /** Target for the time to apply one entry. The longest ones take twice as long, with a collection of garbage. */
    static final long ENTRY_NANOS = 20_000_000;
    /** Maximum budget in units of work, for units that take as long as on an idle machine. */
    public static final int MOST_UNITS = 20_000;
    /** Minimum budget. With a smaller one, writing and syncing an entry would take longer than applying it. */
    static final int LEAST_UNITS = 2_000;
    /**
     * Minimum work of an entry whose time is measured. Smaller entries spend most of their time on other tasks. A long
     * command that runs alone uses 3/10 of each budget. Such entries must count, or a small budget would never grow.
     */
    private static final long MEASURED_UNITS = LEAST_UNITS / 4;

    private final LongSupplier nanoTime;
    private final WorkEstimates estimates = new WorkEstimates();
    private long begun;
    private long pausedAt;
    private long pausedNanos;
    private double nanosPerUnit = (double) ENTRY_NANOS / MOST_UNITS;
    private volatile int units = MOST_UNITS;

    /** @param nanoTime the clock, as {@link System#nanoTime} */
    public EntryPace(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Returns the budget of work for an entry that is appended now: {@value #LEAST_UNITS} to {@value #MOST_UNITS}
     * units.
     */
    public int units() {
        return units;
    }

    /** Returns the estimates of how many items fit into the budget. */
    public WorkEstimates estimates() {
        return estimates;
    }

    /** Notes that the next entry is about to be applied. */
    public void begin() {
        begun = nanoTime.getAsLong();
        pausedNanos = 0;
    }

    /** Stops to count time, until {@link #resume}: answering queries is not work of the entry. */
    public void pause() {
        pausedAt = nanoTime.getAsLong();
    }

    /** Continues to count time. */
    public void resume() {
        pausedNanos += nanoTime.getAsLong() - pausedAt;
    }

    /**
     * Notes that the entry was applied.
     *
     * @param work the units of work that it took
     */
    public void end(long work) {
        if (work < MEASURED_UNITS) {
            return;
        }
        double measured = (double) (nanoTime.getAsLong() - begun - pausedNanos) / work;
        // React to a slower machine with the first entry, and to a faster one slowly, because it may become slow again.
        double weight = measured > nanosPerUnit ? 0.5 : 0.1;
        nanosPerUnit += weight * (measured - nanosPerUnit);
        units = (int) Math.max(LEAST_UNITS, Math.min(MOST_UNITS, ENTRY_NANOS / nanosPerUnit));
    }
}
