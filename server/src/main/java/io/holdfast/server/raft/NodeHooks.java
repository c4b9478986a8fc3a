// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.server.metrics.DiskWaits;
import io.holdfast.server.tls.PortTls;
import io.holdfast.server.transport.TransportHooks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.function.CheckedSupplier;

/** Connects the transport to the configuration, the rules of elections, and the metrics of a node. */
record NodeHooks(
        NodeConfig config,
        Optional<PortTls> tls,
        VoteGuard guard,
        GroupFolder group,
        SnapshotInstallRecovery installs,
        FollowerTracker followers,
        PeerReports reports,
        RoomReports room,
        ApplyMetrics metrics,
        Elections elections,
        CandidateTimeout timeout,
        Succession succession,
        RequestLimit requests)
        implements TransportHooks {
    private static final Duration REQUEST_PATIENCE = Duration.ofSeconds(1);

    /** @param folder the data folder */
    static NodeHooks of(
            NodeConfig config,
            Optional<PortTls> tls,
            Path folder,
            GroupFolder group,
            ReplicatedState state,
            Stalls stalls,
            ApplyMetrics metrics) {
        Elections elections = new Elections(config.raft().electionMax(), stalls, System::nanoTime);
        return new NodeHooks(
                config,
                tls,
                new VoteGuard(folder, group.log()),
                group,
                state.snapshots.folder.installs,
                state.leaderEvent().followers,
                new PeerReports(),
                new RoomReports(System::nanoTime),
                metrics,
                elections,
                new CandidateTimeout(RaftSettings.of(config, group.storage()), elections::extraNanos),
                new Succession(),
                new RequestLimit(metrics.waits().of(DiskWaits.Part.REQUESTS), stalls, REQUEST_PATIENCE));
    }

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
        requireEligible();
        elections.observe(request.getCandidateTerm(), false);
        if (!request.getPreVote()) {
            guard.sync();
            return link.request(request);
        }
        if (elections.isUnderWay()) {
            throw new IOException("the election of term " + request.getCandidateTerm() + " may still succeed");
        }
        RequestVoteReplyProto reply = link.request(request);
        if (reply.getServerReply().getSuccess()) { // not earlier: a pre-vote needs no sync
            timeout.extend();
        }
        return reply;
    }

    @Override
    public void beforeForcedElection() throws IOException {
        requireEligible();
        timeout.extend();
    }

    private void requireEligible() throws IOException {
        if (!elections.isEligible()) {
            throw new IOException("this node does not stand for election, because its disk makes no progress");
        }
    }

    @Override
    public int voteMillis() {
        return (int)
                config.raft().electionMax().plusNanos(elections.extraNanos()).toMillis();
    }

    @Override
    public boolean hasResigned(long term) {
        return elections.hasResigned(term);
    }

    @Override
    public <T> T admit(CheckedSupplier<T, IOException> request) throws IOException {
        return requests.run(request);
    }

    @Override
    public void beforeEntries(int entries, int bytes) throws IOException {
        requests.accept(entries, bytes);
    }

    @Override
    public RequestVoteReplyProto receiveVote(RequestVoteRequestProto request, TransportHooks.VoteRequests server)
            throws IOException {
        requireAllowed(request);
        if (request.getPreVote()) {
            return counted(succession.answer(request, server));
        }
        RequestVoteReplyProto reply = server.request(request);
        if (reply.getServerReply().getSuccess()) {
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
    public void leaderReported(long term, long committed, long nanos, long confirmedAt) {
        reports.leaderReported(term, committed, nanos, confirmedAt);
    }

    @Override
    public OptionalLong majorityAt(long term, List<RaftPeerId> others, long nowNanos) {
        return reports.majorityAt(term, others, nowNanos);
    }

    @Override
    public void followerReported(RaftPeerId follower, long term, long nanos) {
        reports.followerReported(follower, term, nanos);
    }

    @Override
    public boolean hasRoom() {
        return room.hasOwnRoom();
    }

    @Override
    public void roomReported(RaftPeerId follower, boolean hasRoom) {
        room.reported(follower, hasRoom);
    }

    @Override
    public <T> T receiveChunk(String attempt, CheckedSupplier<T, IOException> server) throws IOException {
        return installs.receive(group.path(), attempt, server);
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
