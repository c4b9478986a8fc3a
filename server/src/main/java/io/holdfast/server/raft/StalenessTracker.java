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
 * <p>A deposed leader misses the entries of its successor. So a report counts only up to the time at which a majority
 * last confirmed its leader, which a later report of the same term can advance. Safe for any thread.
 */
final class StalenessTracker {
    private final LongSupplier nanoTime;
    private @Nullable LeaderReport awaited;
    private @Nullable LeaderReport reached;
    private @Nullable Long freshAt;

    /**
     * Report of the leader about its commit index.
     *
     * @param term the term of the leader
     * @param at a time at which the leader had committed no later entry, in nanoseconds
     * @param committed the commit index in the report
     * @param confirmedAt a time at which no later leader existed, in nanoseconds
     */
    record LeaderReport(long term, long at, long committed, long confirmedAt) {}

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
        if (awaited != null && awaited.committed() <= applied) {
            reach(awaited);
            awaited = null;
        }
        if (report == null) {
            return;
        }
        if (report.committed() <= applied) {
            reach(report);
        } else if (awaited == null) {
            awaited = report;
        }
        if (reached != null && reached.term() == report.term()) {
            freshAt(reached.at(), report.confirmedAt());
        }
    }

    private void reach(LeaderReport report) {
        reached = report;
        freshAt(report.at(), report.confirmedAt());
    }

    private void freshAt(long reportedAt, long confirmedAt) {
        long nanos = reportedAt - confirmedAt < 0 ? reportedAt : confirmedAt;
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
