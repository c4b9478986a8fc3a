// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.raft.StalenessTracker.LeaderReport;
import java.util.Arrays;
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
    private final AtomicReference<@Nullable LeaderReport> leader = new AtomicReference<>();
    private final Map<RaftPeerId, Report> followers = new ConcurrentHashMap<>();

    /** Term of a follower at some time from {@code nanos} on. */
    private record Report(long term, long nanos) {
        Report later(Report other) {
            return isAfter(other.term, other.nanos) ? this : other;
        }

        boolean isAfter(long otherTerm, long otherNanos) {
            return term > otherTerm || (term == otherTerm && nanos - otherNanos > 0);
        }
    }

    void leaderReported(long term, long committed, long nanos, long confirmedAt) {
        Report sent = new Report(term, nanos);
        LeaderReport report = new LeaderReport(term, nanos, committed, confirmedAt);
        leader.updateAndGet(last -> last == null || sent.isAfter(last.term(), last.at()) ? report : last);
    }

    void followerReported(RaftPeerId follower, long term, long nanos) {
        followers.merge(follower, new Report(term, nanos), Report::later);
    }

    /** Returns the latest report of the leader of a term; null if there is none. */
    @Nullable
    LeaderReport ofLeader(long term) {
        LeaderReport report = leader.get();
        return report == null || report.term() != term ? null : report;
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
        long[] ages = new long[others.size()];
        int count = 0;
        for (RaftPeerId other : others) {
            Report report = followers.get(other);
            if (report != null && report.term() == term) {
                ages[count++] = nowNanos - report.nanos();
            }
        }
        Arrays.sort(ages, 0, count);
        return count < needed ? OptionalLong.empty() : OptionalLong.of(nowNanos - ages[needed - 1]);
    }
}
