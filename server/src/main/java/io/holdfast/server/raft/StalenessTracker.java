// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks an upper bound on the staleness of this node's state.
 *
 * <p>The leader reports its commit index. When this node has applied that index, its state is at most as old as the
 * report. The tracker keeps one report until its index is reached. So a node that is always slightly behind has a small
 * staleness, and a node that applies an old log has a large one.
 *
 * <p>A follower of a deposed leader underestimates its staleness. This requires that both are cut off from the majority
 * together, so it can happen only with five or more members. Safe for any thread.
 */
final class StalenessTracker {
    private final LongSupplier nanoTime;
    private @Nullable Mark awaited;
    private @Nullable Long freshAt;

    /**
     * Report of the leader about its commit index.
     *
     * @param at a time at which the leader had committed no later entry, in nanoseconds
     * @param committed the commit index in the report
     */
    record LeaderReport(long at, long committed) {}

    /** Index that this node must apply so that its state is at least as new as that instant. */
    private record Mark(long at, long index) {}

    StalenessTracker(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Updates the tracker. Housekeeping calls this method periodically, and each stale read calls it first.
     *
     * @param report the last report; null if no leader of this term has sent one
     * @param applied the index that this node has applied; it must be read after the report
     */
    synchronized void update(@Nullable LeaderReport report, long applied) {
        if (awaited != null && awaited.index() <= applied) {
            freshAt(awaited.at());
            awaited = null;
        }
        if (report == null) {
            return;
        }
        if (report.committed() <= applied) {
            freshAt(report.at());
        } else if (awaited == null) {
            awaited = new Mark(report.at(), report.committed());
        }
    }

    private void freshAt(long nanos) {
        if (freshAt == null || nanos - freshAt > 0) {
            freshAt = nanos;
        }
    }

    /**
     * Returns the upper bound on the staleness in nanoseconds. Returns empty if this node has not caught up since it
     * started.
     */
    synchronized OptionalLong stalenessNanos() {
        return freshAt == null ? OptionalLong.empty() : OptionalLong.of(nanoTime.getAsLong() - freshAt);
    }
}
