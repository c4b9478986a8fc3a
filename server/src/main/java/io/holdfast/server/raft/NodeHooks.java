// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.server.tls.PortTls;
import io.holdfast.server.transport.TransportHooks;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;

/** Connects the transport to the configuration, the {@link VoteGuard} and the metrics of a node. */
record NodeHooks(
        NodeConfig config,
        Optional<PortTls> tls,
        VoteGuard guard,
        FollowerTracker followers,
        PeerReports reports,
        ApplyMetrics metrics)
        implements TransportHooks {
    @Override
    public Endpoint listenAddress() {
        return config.self().raft();
    }

    @Override
    public boolean isConfigured(String node) {
        return config.member(node).isPresent();
    }

    @Override
    public Endpoint addressOf(RaftPeer peer) {
        return Endpoint.parse(new PeerRoutes(config).resolve(peer).getAddress());
    }

    @Override
    public RequestVoteReplyProto sendVote(RequestVoteRequestProto request, TransportHooks.VoteRequests link)
            throws IOException {
        requireAllowed(request);
        if (!request.getPreVote()) {
            guard.sync();
        }
        return link.request(request);
    }

    @Override
    public RequestVoteReplyProto receiveVote(RequestVoteRequestProto request, TransportHooks.VoteRequests server)
            throws IOException {
        requireAllowed(request);
        RequestVoteReplyProto reply = server.request(request);
        if (!request.getPreVote() && reply.getServerReply().getSuccess()) {
            guard.sync();
        }
        return counted(reply);
    }

    private void requireAllowed(RequestVoteRequestProto request) throws IOException {
        TermIndex last = TermIndex.valueOf(request.getCandidateLastEntry());
        if (!guard.allows(last)) {
            throw new IOException("no vote for a log that ends with " + last
                    + ": the log of this node had a gap after a crash, and may have had later entries");
        }
    }

    /**
     * Makes Ratis count the vote of a node in a restored cluster. Ratis ignores a vote with a last entry of term 0,
     * because that voter may have lost its disk. It accepts a vote without a last entry.
     */
    private RequestVoteReplyProto counted(RequestVoteReplyProto reply) {
        boolean isSafe = guard.isRestricted() || reply.getLastEntry().getIndex() > 0;
        return isSafe && reply.getLastEntry().getTerm() == 0
                ? reply.toBuilder().clearLastEntry().build()
                : reply;
    }

    @Override
    public void leaderReported(long term, long committed, long nanos) {
        reports.leaderReported(term, committed, nanos);
    }

    @Override
    public void followerReported(RaftPeerId follower, long term, long nanos) {
        reports.followerReported(follower, term, nanos);
    }

    @Override
    public void sendingSnapshot(FollowerInfo follower, long index, BooleanSupplier isChecking) {
        followers.sending(
                follower.getId().toString(),
                index,
                follower::getMatchIndex,
                () -> isChecking.getAsBoolean()
                        ? 0
                        : follower.getLastRpcResponseTime().elapsedTimeMs());
    }

    @Override
    public LongConsumer roundTrips(RaftPeerId peer) {
        return metrics.roundTrips(PeerIds.node(peer));
    }
}
