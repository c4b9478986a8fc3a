// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.protocol.v1.PreVoteRequest;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.raft.PeerRoutes;
import io.holdfast.server.raft.RaftNode;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a failed leader before the election timeout. A node considers the leader dead if it has missed a heartbeat
 * and the leader's machine refuses a connection, because no process listens any more. A broken link can have the same
 * symptoms, so a follower stands for election only if a majority considers the leader dead at the same time. If the
 * leader responds, but sends no heartbeat, the election timeout applies.
 *
 * <p>A leader also counts as dead if it reports that it has stepped down, as it does after a long pause. A
 * leader that has left a probe unanswered counts as dead after the mean election timeout. Ratis alone would
 * take up to twice its timeout.
 *
 * <p>Two candidates would split the votes. So a node grants its pre-vote only to a better candidate: one with a newer
 * log or, if the logs are equal, with a smaller peer id. Among up to three followers, only one gets enough pre-votes
 * then. More followers also take turns.
 */
public final class LeaderProbe {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderProbe.class);
    /**
     * Fraction of the minimum election timeout after which a heartbeat is missing. The leader sends one every half of
     * that timeout.
     */
    private static final double MISSED_HEARTBEAT = 0.6;

    private static final double STAGGER = 0.4;
    /** Minimum number of members with which two followers could both get enough pre-votes. */
    private static final int MEMBERS_WITH_TURNS = 5;

    /** Time between two probes of a silent leader. */
    private static final long PROBE_MILLIS = 25;

    private final double electionMinMillis;
    private final long meanTimeoutMillis;
    private final Follower follower;
    /** True if it was logged that this node waits for a majority. */
    private boolean waiting;

    /** True if the leader has not answered a probe since its last message. */
    private boolean unanswered;

    /** Answer of a leader to a probe. */
    enum Reply {
        LEADS,
        STEPPED_DOWN,
        NONE
    }

    /** Interface to this node as a follower, and to the other members. */
    interface Follower {
        /** Returns the Raft peer id of this node. */
        String id();

        /** Returns the silence of the leader that this node follows; null if it follows none. */
        @Nullable
        Silence silence();

        /** Returns the milliseconds of {@link #silence} at a lower cost; any number if this node follows no leader. */
        default long silentMillis() {
            Silence silence = silence();
            return silence == null ? 0 : silence.millis();
        }

        /** Returns the last entry of this node's log; null if the node may not be elected. */
        @Nullable
        TermIndex lastEntry();

        /** Returns whether the leader's machine refuses a connection to its Raft port. Blocks for at most 200 ms. */
        boolean isRefusedBy(Silence leader);

        /** Requests the role of the leader. Blocks for at most 200 ms. */
        Reply roleOf(Silence leader);

        /**
         * Requests the pre-votes of all members except the leader.
         *
         * @param needed number of members, without this node, that must grant it
         * @return whether enough members granted it before the minimum election timeout passed
         */
        boolean isGranted(PreVoteRequest request, int needed);

        /** Notes the silent leader that has not passed a probe yet; null if there is none. */
        void suspect(@Nullable String leader);

        /** Stands for election against that leader, if this node still follows it. */
        void stand(Silence against);
    }

    /**
     * Time since the last message of a leader.
     *
     * @param leader the Raft peer id of the leader
     * @param raft the address on which the leader accepts other nodes
     * @param millis milliseconds since the last message
     * @param rank number of followers with smaller peer ids
     * @param members number of members, including the leader and this node
     */
    record Silence(String leader, InetSocketAddress raft, long millis, int rank, int members) {}

    LeaderProbe(Duration electionMin, Duration electionMax, Follower follower) {
        this.meanTimeoutMillis = electionMin.plus(electionMax).toMillis() / 2;
        this.electionMinMillis = electionMin.toMillis();
        this.follower = follower;
    }

    /** Returns the silence of a leader after which a follower has missed a heartbeat. */
    public static Duration missedHeartbeat(Duration electionMin) {
        return Duration.ofMillis((long) (electionMin.toMillis() * MISSED_HEARTBEAT));
    }

    /** Returns the probe of a node that has started Raft. */
    public static LeaderProbe of(NodeConfig config, RaftNode raft, PeerDiscovery peers) {
        Duration electionMin = config.raft().electionMin();
        return new LeaderProbe(
                electionMin,
                config.raft().electionMax(),
                new RaftFollower(raft, peers, new PeerRoutes(config), electionMin));
    }

    /**
     * Stands for election if a majority considers the leader dead. One thread calls this method periodically.
     *
     * @return the milliseconds until the next call
     */
    long tick() {
        long untilMissed = missedMillis() - follower.silentMillis();
        Silence silence = untilMissed > 0 ? null : follower.silence();
        if (silence == null || silence.millis() < missedMillis()) {
            waiting = false;
            unanswered = false;
            follower.suspect(null);
            return untilMissed > 0 ? untilMissed : missedMillis();
        }
        TermIndex last = follower.lastEntry();
        follower.suspect(silence.leader()); // the probe of a failed machine blocks beyond the minimum election timeout
        if (last != null && isDead(silence)) {
            if (silence.millis() >= patienceMillis(silence)) {
                standWithMajority(silence, last);
            }
        } else if (!unanswered) {
            follower.suspect(null);
        }
        return PROBE_MILLIS;
    }

    private long missedMillis() {
        return (long) (electionMinMillis * MISSED_HEARTBEAT);
    }

    private void standWithMajority(Silence silence, TermIndex last) {
        PreVoteRequest request = PreVoteRequest.newBuilder()
                .setCandidate(follower.id())
                .setLeader(silence.leader())
                .setLastLogTerm(last.getTerm())
                .setLastLogIndex(last.getIndex())
                .setTimedOut(unanswered)
                .build();
        if (!follower.isGranted(request, silence.members() / 2)) {
            noteWaiting(silence);
            return;
        }
        // Check again: if links fail one after the other, each member may have lost the leader at another time.
        Silence now = follower.silence();
        if (now != null && now.leader().equals(silence.leader()) && isDead(now)) {
            LOG.info("standing for election, a majority considers the leader dead leader={}", now.leader());
            follower.stand(now);
        }
    }

    private double patienceMillis(Silence silence) {
        int turn = silence.members() < MEMBERS_WITH_TURNS ? 0 : silence.rank();
        return (unanswered ? meanTimeoutMillis : missedMillis()) + electionMinMillis * turn * STAGGER;
    }

    private void noteWaiting(Silence silence) {
        if (!waiting) {
            waiting = true;
            LOG.info(
                    "leader does not answer this node, or has stepped down; waiting for a majority"
                            + " leader={} address={}",
                    silence.leader(),
                    silence.raft());
        }
    }

    /**
     * Returns whether this node considers the same leader dead, and the candidate better than itself.  Blocks for at
     * most 400 ms. Any thread may call this method.
     */
    public boolean grants(PreVoteRequest candidate) {
        Silence silence = follower.silence();
        TermIndex last = follower.lastEntry();
        return silence != null
                && last != null
                && silence.leader().equals(candidate.getLeader())
                && isBetter(candidate, last)
                && agrees(candidate, silence);
    }

    /** Requires the same evidence as the candidate has. A silence outlasts the failure of a link by a heartbeat. */
    private boolean agrees(PreVoteRequest candidate, Silence silence) {
        if (candidate.getTimedOut()) {
            return silence.millis() >= meanTimeoutMillis;
        }
        return silence.millis() >= missedMillis()
                && (follower.isRefusedBy(silence) || follower.roleOf(silence) == Reply.STEPPED_DOWN);
    }

    private boolean isBetter(PreVoteRequest candidate, TermIndex last) {
        int newer = TermIndex.valueOf(candidate.getLastLogTerm(), candidate.getLastLogIndex())
                .compareTo(last);
        return newer > 0 || (newer == 0 && candidate.getCandidate().compareTo(follower.id()) < 0);
    }

    private boolean isDead(Silence silence) {
        if (silence.millis() < missedMillis()) {
            return false;
        }
        if (unanswered) { // another probe would block beyond the timeout
            return silence.millis() >= meanTimeoutMillis;
        }
        if (follower.isRefusedBy(silence)) {
            return true;
        }
        Reply reply = follower.roleOf(silence);
        unanswered = reply == Reply.NONE;
        return reply == Reply.STEPPED_DOWN;
    }
}
