// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.tls.PortTls;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;

/** Hooks of a {@link ScriptedGroup}. They allow everything, and keep the reports of the transport. */
final class ScriptedHooks implements TransportHooks {
    /** Times of the reports of terms, by follower. */
    final Map<RaftPeerId, Long> reportedAt = new ConcurrentHashMap<>();

    /** Latest reports of room on the disks, by follower. */
    final Map<RaftPeerId, Boolean> hasRoom = new ConcurrentHashMap<>();

    volatile BooleanSupplier isChecking;

    /** Time since a majority confirmed the leader; negative if none has. */
    volatile long unconfirmedNanos = -1;

    @Override
    public Endpoint listenAddress() {
        return ScriptedGroup.ANY_PORT;
    }

    @Override
    public Optional<PortTls> tls() {
        return Optional.empty();
    }

    @Override
    public boolean isConfigured(String node) {
        return true;
    }

    @Override
    public Endpoint addressOf(RaftPeer peer) {
        return Endpoint.parse(peer.getAddress());
    }

    @Override
    public RequestVoteReplyProto sendVote(RequestVoteRequestProto request, VoteRequests link) throws IOException {
        return link.request(request);
    }

    @Override
    public RequestVoteReplyProto receiveVote(RequestVoteRequestProto request, VoteRequests server) throws IOException {
        return server.request(request);
    }

    @Override
    public void leaderReported(long term, long committed, long nanos, long confirmedAt) {}

    @Override
    public OptionalLong majorityAt(long term, List<RaftPeerId> others, long nowNanos) {
        long age = unconfirmedNanos;
        return age < 0 ? OptionalLong.empty() : OptionalLong.of(nowNanos - age);
    }

    @Override
    public void followerReported(RaftPeerId follower, long term, long nanos) {
        reportedAt.put(follower, nanos);
    }

    @Override
    public void roomReported(RaftPeerId follower, boolean room) {
        hasRoom.put(follower, room);
    }

    @Override
    public void sendingSnapshot(FollowerInfo follower, long index, BooleanSupplier checking) {
        isChecking = checking;
    }

    @Override
    public LongConsumer roundTrips(RaftPeerId peer) {
        return nanos -> {};
    }
}
