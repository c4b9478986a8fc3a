// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.fuzz;

import com.google.common.primitives.Bytes;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.server.raft.ClusterIds;
import java.nio.ByteBuffer;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.ProtoUtils;

/**
 * Creates damaged frames for the Raft port of a node. Half of the requests name that node, so that Ratis processes
 * them. These have no current term: Raft trusts its peers, so such a request could change the log.
 */
final class RaftFrames {
    private static final int MARK = 0x48465231;
    private static final int APPEND = 2;
    private static final int SNAPSHOT = 3;
    private static final int VOTE = 4;
    private static final int START_ELECTION = 5;
    private static final int TYPES = 7;

    private final Mutations mutations;
    private final RaftRpcRequestProto forNode;
    private final RaftRpcRequestProto forOther;

    RaftFrames(Identity node, Mutations mutations) {
        this.mutations = mutations;
        this.forOther = RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftPeerId.valueOf("n2~1").toByteString())
                .setReplyId(RaftPeerId.valueOf("n3~1").toByteString())
                .build();
        this.forNode = forOther.toBuilder()
                .setReplyId(RaftPeerId.valueOf(node.getNode() + "~" + node.getIncarnation())
                        .toByteString())
                .setRaftGroupId(
                        ProtoUtils.toRaftGroupIdProtoBuilder(ClusterIds.group(node.getCluster(), node.getClusterId())))
                .build();
    }

    byte[] next(boolean isHeadDamaged) {
        Random random = mutations.random();
        int type = random.nextInt(TYPES);
        byte[] body = mutations.damage(
                random.nextBoolean()
                        ? request(type, forNode, -random.nextInt(2))
                        : request(random.nextInt(TYPES), forOther, random.nextLong()));
        if (isCurrent(type, body)) {
            body = request(type, forNode, 0);
        }
        byte[] head = head(type, body);
        // A body must not follow a damaged head: with another type or length, it could have a current term.
        return isHeadDamaged ? mutations.damage(head) : Bytes.concat(head, body);
    }

    /** Returns an intact frame with a request for a vote of the node. */
    byte[] intactVote() {
        byte[] body = request(VOTE, forNode, 0);
        return Bytes.concat(head(VOTE, body), body);
    }

    private static byte[] head(int type, byte[] body) {
        return ByteBuffer.allocate(9)
                .putInt(MARK)
                .put((byte) type)
                .putInt(body.length)
                .array();
    }

    private byte[] request(int type, RaftRpcRequestProto header, long term) {
        TermIndexProto.Builder position = TermIndexProto.newBuilder()
                .setTerm(term)
                .setIndex(mutations.random().nextInt(100));
        MessageLite request = switch (type) {
            case APPEND ->
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(header)
                        .setLeaderTerm(term)
                        .setPreviousLog(position)
                        .addEntries(LogEntryProto.newBuilder().setTerm(term).setIndex(position.getIndex() + 1))
                        .build();
            case SNAPSHOT ->
                InstallSnapshotRequestProto.newBuilder()
                        .setServerRequest(header)
                        .setLeaderTerm(term)
                        .setSnapshotChunk(InstallSnapshotRequestProto.SnapshotChunkProto.newBuilder()
                                .setTermIndex(position))
                        .build();
            case VOTE ->
                RequestVoteRequestProto.newBuilder()
                        .setServerRequest(header)
                        .setCandidateTerm(term)
                        .setCandidateLastEntry(position)
                        .build();
            case START_ELECTION ->
                StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(header)
                        .setLeaderLastEntry(position)
                        .build();
            default -> header;
        };
        return request.toByteArray();
    }

    /** Returns whether a body names this node, and has a term that the node may accept. */
    private boolean isCurrent(int type, byte[] body) {
        try {
            return switch (type) {
                case APPEND -> {
                    var request = AppendEntriesRequestProto.parseFrom(body);
                    yield isCurrent(request.getServerRequest(), request.getLeaderTerm());
                }
                case SNAPSHOT -> {
                    var request = InstallSnapshotRequestProto.parseFrom(body);
                    yield isCurrent(request.getServerRequest(), request.getLeaderTerm());
                }
                case VOTE -> {
                    var request = RequestVoteRequestProto.parseFrom(body);
                    yield isCurrent(request.getServerRequest(), request.getCandidateTerm());
                }
                default -> false;
            };
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    private boolean isCurrent(RaftRpcRequestProto header, long term) {
        return term > 0 && header.getReplyId().equals(forNode.getReplyId());
    }
}
