// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.transport.TransportHooks;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the follower with the smaller peer id the next leader, even if the election timeout passes on the other one.
 * Clients try that follower first, so each other winner costs a whole fleet a second connection. Safe for any thread.
 */
final class Succession {
    private static final Logger LOG = LoggerFactory.getLogger(Succession.class);

    /** Size of a cluster in which one pre-vote decides. In a larger one, the majority may still have its leader. */
    private static final int VOTERS = 3;

    /** Age from which a suspicion counts. After a pause, a node suspects its leader and reads old pre-votes at once. */
    private static final long SUSPICION_NANOS = TimeUnit.MILLISECONDS.toNanos(150);

    private static final int CONNECT_MILLIS = 100;

    private volatile @Nullable RaftNode attached;
    private volatile @Nullable Suspicion suspicion;

    /** Leader that has passed no probe since a monotonic time in nanoseconds. */
    private record Suspicion(String leader, long since) {}

    void attach(RaftNode raft) {
        attached = raft;
    }

    /** Begins or continues a suspicion; ends it if the leader is null. */
    synchronized void suspect(@Nullable String leader, long nanos) {
        Suspicion known = suspicion;
        if (leader == null) {
            suspicion = null;
        } else if (known == null || !known.leader().equals(leader)) {
            suspicion = new Suspicion(leader, nanos);
        }
    }

    /**
     * Answers a pre-vote. In place of a grant, this node may stand itself, which blocks for a connection and a sync. It
     * then follows no leader, so it does that at most once for each one.
     */
    RequestVoteReplyProto answer(RequestVoteRequestProto preVote, TransportHooks.VoteRequests ratis)
            throws IOException {
        RaftNode raft = attached;
        Suspicion before = suspicion; // a grant ends the silence, and so the suspicion
        RequestVoteReplyProto reply = ratis.request(preVote);
        if (raft == null || !reply.getServerReply().getSuccess()) {
            return reply;
        }
        if (before != null && preVote.getCandidateTerm() == reply.getTerm() && precedes(raft, preVote, before)) {
            LOG.info("standing for election in place of the other follower leader={}", before.leader());
            new Candidacy(raft).stand(before.leader());
        }
        // Without the new term, the candidate would wait for the silent leader, and cast no vote meanwhile.
        long term = raft.info().getCurrentTerm();
        return term <= reply.getTerm()
                ? reply
                : reply.toBuilder()
                        .setServerReply(reply.getServerReply().toBuilder().setSuccess(false))
                        .setTerm(term)
                        .build();
    }

    private static boolean precedes(RaftNode raft, RequestVoteRequestProto preVote, Suspicion suspicion) {
        RaftPeer leader = raft.leader();
        String other = preVote.getServerRequest().getRequestorId().toStringUtf8();
        PeerSet voters = raft.peerSet();
        return leader != null
                && leader.getId().toString().equals(suspicion.leader())
                && System.nanoTime() - suspicion.since() >= SUSPICION_NANOS
                && !other.equals(suspicion.leader()) // clients try the last leader first
                && voters.peers().size() == VOTERS
                && !voters.isChanging()
                && raft.id().toString().compareTo(other) < 0
                && TermIndex.valueOf(preVote.getCandidateLastEntry()).equals(new Candidacy(raft).lastEntry())
                && raft.peers().stream()
                        .filter(peer -> peer.getId().toString().equals(other))
                        .anyMatch(peer -> accepts(raft.hooks().addressOf(peer)));
    }

    /** Returns whether this node can connect. If a link works only towards this node, only the other one can win. */
    private static boolean accepts(Endpoint address) {
        try {
            address.probe(CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
