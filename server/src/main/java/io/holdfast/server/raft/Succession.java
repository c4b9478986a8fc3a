// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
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

    private volatile @Nullable RaftNode attached;

    /** Leader that has failed a probe. A pre-vote alone proves nothing: after a pause, this node reads old ones. */
    private volatile @Nullable String suspect;

    void attach(RaftNode raft) {
        attached = raft;
    }

    void suspect(@Nullable String leader) {
        suspect = leader;
    }

    /**
     * Returns the answer to a pre-vote that Ratis has granted. If the candidate has an equal log and a greater peer id,
     * and this node suspects its leader too, it refuses it and stands itself, which blocks for a sync. It then follows no leader, so it cannot hinder
     * the next attempt.
     */
    RequestVoteReplyProto answer(RequestVoteRequestProto preVote, RequestVoteReplyProto grant) {
        RaftNode raft = attached;
        if (raft == null || !standsInstead(raft, preVote)) {
            return grant;
        }
        // Without the new term, the candidate would wait for the silent leader, and cast no vote meanwhile.
        return grant.toBuilder()
                .setServerReply(grant.getServerReply().toBuilder().setSuccess(false))
                .setTerm(raft.info().getCurrentTerm())
                .build();
    }

    private boolean standsInstead(RaftNode raft, RequestVoteRequestProto preVote) {
        RaftPeer leader = raft.leader();
        RaftPeerId other = RaftPeerId.valueOf(preVote.getServerRequest().getRequestorId());
        PeerSet voters = raft.peerSet();
        Candidacy own = new Candidacy(raft);
        if (leader == null
                || !leader.getId().toString().equals(suspect)
                || other.equals(leader.getId()) // clients try the last leader first
                || voters.peers().size() != VOTERS
                || voters.isChanging()
                || other.toString().compareTo(raft.id().toString()) < 0
                || !TermIndex.valueOf(preVote.getCandidateLastEntry()).equals(own.lastEntry())) {
            return false;
        }
        LOG.info("standing for election in place of another follower leader={} other={}", leader.getId(), other);
        return own.stand(leader.getId().toString());
    }
}
