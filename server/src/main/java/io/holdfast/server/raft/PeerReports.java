// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * Latest reports of other nodes that bound the staleness of this node. The times that Ratis keeps do not serve: each
 * message renews them, also a late one, a chunk of a snapshot, or a request for a vote. Safe for any thread.
 */
final class PeerReports {
    private final AtomicReference<@Nullable Report> leader = new AtomicReference<>();
    private final Map<RaftPeerId, Report> followers = new ConcurrentHashMap<>();

    /** Term and commit index of a node at some time from {@code nanos} on. */
    private record Report(long term, long committed, long nanos) {
        Report later(@Nullable Report other) {
            return other == null || term > other.term || (term == other.term && nanos - other.nanos > 0) ? this : other;
        }
    }

    void leaderReported(long term, long committed, long nanos) {
        leader.updateAndGet(new Report(term, committed, nanos)::later);
    }

    void followerReported(RaftPeerId follower, long term, long nanos) {
        followers.merge(follower, new Report(term, 0, nanos), Report::later);
    }

    /** Returns the latest report of the leader of a term; null if there is none. */
    StalenessTracker.@Nullable LeaderReport ofLeader(long term) {
        Report report = leader.get();
        return report == null || report.term() != term
                ? null
                : new StalenessTracker.LeaderReport(report.nanos(), report.committed());
    }

    /**
     * Returns the latest time at which this node and enough others for a majority were in a term, so that no later
     * leader existed. Returns empty if too few have reported that term.
     *
     * @param others all voters but this node
     */
    OptionalLong majorityAt(long term, List<RaftPeerId> others, long nowNanos) {
        int needed = (others.size() + 1) / 2;
        if (needed == 0) {
            return OptionalLong.of(nowNanos);
        }
        return others.stream()
                .map(followers::get)
                .filter(report -> report != null && report.term() == term)
                .mapToLong(report -> nowNanos - report.nanos())
                .sorted()
                .skip(needed - 1)
                .map(age -> nowNanos - age)
                .findFirst();
    }
}
