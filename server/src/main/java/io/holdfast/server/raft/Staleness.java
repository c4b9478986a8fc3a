// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.transport.SocketRpc;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/** Reports how far the state of this node is behind that of its leader. Safe for any thread. */
public final class Staleness {
    private final StalenessTracker tracker = new StalenessTracker(System::nanoTime);
    private final RaftServer.Division division;
    private final PeerReports reports;

    Staleness(RaftServer.Division division, PeerReports reports) {
        this.division = division;
        this.reports = reports;
    }

    /**
     * Returns the commit index that the leader has reported; -1 if it has reported none since this node started. The
     * commit index of this node itself never exceeds its own log.
     */
    public long leadersCommit() {
        RaftPeerId leader = division.getInfo().getLeaderId();
        if (division.getId().equals(leader)) {
            return division.getRaftLog().getLastCommittedIndex();
        }
        StalenessTracker.LeaderReport report =
                reports.ofLeader(division.getInfo().getCurrentTerm());
        if (report != null) { // Ratis ignores the commit index in a request that does not fit its log
            return report.committed();
        }
        return division.getCommitInfos().stream()
                .filter(info -> leader != null
                        && leader.equals(RaftPeerId.valueOf(info.getServer().getId())))
                .mapToLong(RaftProtos.CommitInfoProto::getCommitIndex)
                .findFirst()
                .orElse(-1);
    }

    /** Updates the staleness of this node's state. Housekeeping calls this method periodically. */
    public void update() {
        StalenessTracker.LeaderReport report = lastReport();
        tracker.update(report, division.getInfo().getLastAppliedIndex());
    }

    /**
     * Returns an upper bound on the staleness of this node's state in nanoseconds. Returns empty if the node has not
     * caught up since it started.
     */
    public OptionalLong nanos() {
        update();
        return tracker.stalenessNanos();
    }

    /** Returns whether this node had caught up with a leader at some time since it started. It does not block. */
    public boolean hasCaughtUp() {
        return tracker.stalenessNanos().isPresent();
    }

    /**
     * Returns the last report of the commit index by a leader. Returns null if this node has none, or if the report
     * does not cover all earlier entries: a leader's commit index covers the entries of earlier terms only after it has
     * committed one of its own term.
     */
    private StalenessTracker.@Nullable LeaderReport lastReport() {
        DivisionInfo info = division.getInfo();
        long now = System.nanoTime();
        long term = info.getCurrentTerm();
        boolean isMember = division.getRaftConf().getPeer(division.getId()) != null;
        if (!isMember || division.getStateMachine().getLastAppliedTermIndex().getTerm() != term) {
            return null;
        }
        if (!info.isLeaderReady()) {
            return reports.ofLeader(term);
        }
        // The leader confirms entries only after it has applied them, so its state is current until another leader
        // replaces it.

        OptionalLong at = reports.majorityAt(term, SocketRpc.otherVoters(division), now);
        return at.isPresent() ? new StalenessTracker.LeaderReport(term, at.getAsLong(), 0, at.getAsLong()) : null;
    }
}
