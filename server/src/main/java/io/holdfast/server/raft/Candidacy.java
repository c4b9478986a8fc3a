// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes this node stand for election before its election timeout has passed. */
public final class Candidacy {
    private static final Logger LOG = LoggerFactory.getLogger(Candidacy.class);

    private final RaftNode raft;

    public Candidacy(RaftNode raft) {
        this.raft = raft;
    }

    /**
     * Returns the last entry of this node's log. Returns null if this node must not be elected, because its log may
     * have a gap, or because its disk makes no progress.
     */
    public @Nullable TermIndex lastEntry() {
        TermIndex last = LogEnds.entry(raft.logEnd());
        return raft.votes().allows(last) && raft.hooks().elections().isEligible() ? last : null;
    }

    /** Lets this node soon stand against that leader in place of the other follower; null if it must not. */
    public void suspect(@Nullable String leader) {
        raft.hooks().succession().suspect(leader, System.nanoTime());
    }

    /**
     * Starts an election if this node still follows that leader and has an entry of the leader's term. It sends itself
     * the request with which a leader transfers its leadership.
     */
    public void stand(String leader) {
        TermIndex last = lastEntry();
        if (last == null) {
            return;
        }
        try {
            raft.hooks().beforeForcedElection();
            raft.server()
                    .startLeaderElection(RaftProtos.StartLeaderElectionRequestProto.newBuilder()
                            .setServerRequest(RaftProtos.RaftRpcRequestProto.newBuilder()
                                    .setRequestorId(RaftPeerId.valueOf(leader).toByteString())
                                    .setReplyId(raft.id().toByteString())
                                    .setRaftGroupId(RaftProtos.RaftGroupIdProto.newBuilder()
                                            .setId(raft.groupId().toByteString())))
                            .setLeaderLastEntry(last.toProto())
                            .build());
        } catch (IOException e) {
            LOG.warn("election not started leader={} cause={}", leader, e.toString());
        }
    }
}
