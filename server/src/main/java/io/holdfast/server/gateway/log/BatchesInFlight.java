// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

/**
 * Counts the batches that are appended and not applied yet, and decides whether another entry may follow them. Times
 * are monotonic nanoseconds. Not thread-safe.
 */
final class BatchesInFlight {
    /**
     * Maximum of entries in flight while the next batch is not full: one is applied while the other is replicated. An
     * entry costs the cluster far more than a command in it, so more and smaller entries lower the throughput.
     */
    private static final int MAX_UNTIL_FULL = 2;

    /** Number of further entries in each round trip of a slow network, where entries in flight mostly wait. */
    private static final int ENTRIES_PER_ROUND_TRIP = 6;

    /** Weight of the latest entry in {@link #delayNanos}, and in a rise of {@link #loneNanos}. */
    private static final double WEIGHT = 0.25;

    private final int max;
    private final EntryPace pace;

    /** Time between such further entries; 0 on a fast network. */
    private long spacingNanos;

    private int count;

    /** Estimated units of work of the entries in flight. One large item can have those of several budgets. */
    private long work;

    /** Time in flight of an entry that is alone. That is mostly a sync, which further entries would share. */
    private long loneNanos;

    /** Mean time that each entry in flight adds to that, in the slowest of network, disk and applying thread. */
    private long delayNanos;

    private long latest;
    private long latestAt;
    private boolean isLatestUncommitted;

    /**
     * Batch in flight, with its estimated units of work and the time of its append.
     *
     * @param position the number of batches in flight after its append
     */
    record Flight(long number, long work, long appendedAt, int position) {}

    /** @param max the maximum of full entries */
    BatchesInFlight(int max, EntryPace pace) {
        this.max = max;
        this.pace = pace;
    }

    /** Sets the round trip to a majority; 0 for a fast network. */
    void adaptTo(long networkNanos) {
        spacingNanos = networkNanos / ENTRIES_PER_ROUND_TRIP;
    }

    Flight add(long units, long now) {
        count++;
        work += units;
        latestAt = now;
        isLatestUncommitted = true;
        return new Flight(++latest, units, now, count);
    }

    void committed(Flight batch) {
        isLatestUncommitted &= batch.number() != latest;
    }

    /** Returns the time for which a committed batch has kept the next one waiting; 0 on a slow network. */
    long commitNanos(Flight batch, long now) {
        return spacingNanos == 0 ? now - batch.appendedAt() : 0;
    }

    /** Removes a batch that was applied, or has failed. One that is no entry shows nothing about the disk. */
    void remove(Flight batch, boolean isEntry, long now) {
        committed(batch);
        count--;
        work -= batch.work();
        if (isEntry) {
            learn(now - batch.appendedAt(), batch.position());
        }
    }

    private void learn(long nanos, int position) {
        if (position == 1) {
            loneNanos = Math.min(nanos, towards(loneNanos, nanos));
        }
        delayNanos = towards(delayNanos, Math.max(0, nanos - loneNanos) / position);
    }

    private static long towards(long mean, long value) {
        return mean + (long) (WEIGHT * (double) (value - mean));
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Returns whether another entry would wait in the log. On a fast network, followers take one append at a time. */
    boolean areFollowersBusy() {
        return isLatestUncommitted && spacingNanos == 0;
    }

    boolean hasRoom(boolean isFull) {
        return count < max && (count < MAX_UNTIL_FULL || (isFull && hasBudget()));
    }

    /** Returns whether a further entry would be applied soon. On a slow network, entries in flight mostly travel. */
    private boolean hasBudget() {
        return spacingNanos > 0
                || (work < (long) max * pace.units() && count * delayNanos < max * EntryPace.ENTRY_NANOS);
    }

    /** Returns whether a slow network has room for an entry, when the spacing after the last one has passed. */
    boolean hasSpacedRoom(boolean isSmall) {
        return spacingNanos > 0 && count < (isSmall ? 2 * max : max);
    }

    /** Returns the remaining time of that spacing; not positive if it has passed. */
    long spacingLeft(long now) {
        return spacingNanos - (now - latestAt);
    }
}
