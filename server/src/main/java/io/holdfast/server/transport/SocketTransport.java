// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;

/**
 * Transport of one Ratis server. Each of its requests has an own connection, because only elections send them. A {@link
 * Replicator} keeps its connections open.
 */
final class SocketTransport implements RaftServerRpc {
    private static final int TIMEOUT_MILLIS = 3_000;

    private final RaftServer server;
    private final TransportHooks hooks;
    private final LeadershipRounds rounds = new LeadershipRounds();
    private final Map<RaftPeerId, RaftPeer> peers = new ConcurrentHashMap<>();
    private final Map<RaftPeerId, NetworkDelay> delays = new ConcurrentHashMap<>();
    private volatile @Nullable PeerServer listening;

    SocketTransport(RaftServer server, TransportHooks hooks) {
        this.server = server;
        this.hooks = hooks;
    }

    LeadershipRounds rounds() {
        return rounds;
    }

    NetworkDelay delayOf(RaftPeerId peer) {
        return delays.computeIfAbsent(peer, id -> new NetworkDelay(System::nanoTime));
    }

    @Override
    public void start() throws IOException {
        listening = new PeerServer(
                server.getId().toString(),
                hooks.listenAddress().resolve(),
                hooks.tls(),
                new PeerRequests(server, hooks));
    }

    /** Returns an unresolved address. Ratis only reports it, and would look up the name of a resolved one. */
    @Override
    public InetSocketAddress getInetSocketAddress() {
        return InetSocketAddress.createUnresolved(
                hooks.listenAddress().host(), hooks.listenAddress().port());
    }

    @Override
    public RpcType getRpcType() {
        return new SocketRpc();
    }

    @Override
    public void addRaftPeers(Collection<RaftPeer> added) {
        added.forEach(peer -> peers.put(peer.getId(), peer));
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return hooks.sendVote(
                request,
                allowed -> RequestVoteReplyProto.parseFrom(call(FrameType.VOTE, allowed.getServerRequest(), allowed)));
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(StartLeaderElectionRequestProto request)
            throws IOException {
        return StartLeaderElectionReplyProto.parseFrom(
                call(FrameType.START_ELECTION, request.getServerRequest(), request));
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request) throws IOException {
        return AppendEntriesReplyProto.parseFrom(call(FrameType.APPEND, request.getServerRequest(), request));
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request) throws IOException {
        return InstallSnapshotReplyProto.parseFrom(call(FrameType.SNAPSHOT, request.getServerRequest(), request));
    }

    private byte[] call(FrameType type, RaftRpcRequestProto header, MessageLite request) throws IOException {
        RaftPeer peer = peers.get(RaftPeerId.valueOf(header.getReplyId()));
        if (peer == null) {
            throw new IOException(
                    "no address for the peer " + header.getReplyId().toStringUtf8());
        }
        try (PeerLink link = new PeerLink(() -> hooks.addressOf(peer), hooks.tls(), TIMEOUT_MILLIS)) {
            return link.call(type, request, Math.max(TIMEOUT_MILLIS, type == FrameType.VOTE ? hooks.voteMillis() : 0));
        }
    }

    @Override
    public void handleException(RaftPeerId peer, Exception failure, boolean reconnect) {
        // No connection outlasts its request.
    }

    @Override
    public void close() {
        PeerServer open = listening;
        if (open != null) {
            open.close();
        }
    }
}
