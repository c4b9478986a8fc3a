// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.protocol.v1.PreVoteRequest;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.raft.Candidacy;
import io.holdfast.server.raft.PeerIds;
import io.holdfast.server.raft.PeerRoutes;
import io.holdfast.server.raft.RaftNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** Implements the follower with Ratis and with connections to the other members. */
final class RaftFollower implements LeaderProbe.Follower {
    private static final int PROBE_MILLIS = 200;

    private final RaftNode raft;
    private final Candidacy candidacy;
    private final PeerDiscovery peers;
    private final PeerRoutes routes;
    private final Duration timeout;

    /** @param timeout time to wait for the pre-votes of other members */
    RaftFollower(RaftNode raft, PeerDiscovery peers, PeerRoutes routes, Duration timeout) {
        this.raft = raft;
        this.candidacy = new Candidacy(raft);
        this.peers = peers;
        this.routes = routes;
        this.timeout = timeout;
    }

    @Override
    public String id() {
        return raft.id().toString();
    }

    @Override
    public LeaderProbe.@Nullable Silence silence() {
        RaftPeer leader = raft.leader();
        if (leader == null || !raft.isMember() || !raft.info().isFollower()) {
            return null;
        }
        String route = routes.resolve(leader).getAddress();
        int colon = route.lastIndexOf(':');
        InetSocketAddress address = InetSocketAddress.createUnresolved(
                route.substring(0, colon), Integer.parseInt(route.substring(colon + 1)));
        return new LeaderProbe.Silence(
                leader.getId().toString(),
                address,
                raft.leaderSilentMillis(),
                rank(leader),
                raft.peers().size());
    }

    @Override
    public long silentMillis() {
        return raft.info().isFollower() ? raft.leaderSilentMillis() : 0;
    }

    private int rank(RaftPeer leader) {
        return (int) raft.peers().stream()
                .filter(peer -> !peer.getId().equals(leader.getId()))
                .map(peer -> peer.getId().toString())
                .filter(peer -> peer.compareTo(id()) < 0)
                .count();
    }

    @Override
    public @Nullable TermIndex lastEntry() {
        return candidacy.lastEntry();
    }

    @Override
    public boolean isRefusedBy(LeaderProbe.Silence leader) {
        return refuses(leader.raft());
    }

    static boolean refuses(InetSocketAddress address) {
        try {
            new Endpoint(address.getHostString(), address.getPort()).probe(PROBE_MILLIS);
            return false;
        } catch (ConnectException e) {
            return true;
        } catch (IOException e) {
            return false; // no response: the link may be broken, or the machine may be overloaded
        }
    }

    @Override
    public LeaderProbe.Reply roleOf(LeaderProbe.Silence leader) {
        return peers.identity(PeerIds.node(leader.leader()), Duration.ofMillis(PROBE_MILLIS))
                .map(identity -> identity.hasLogEnd() && identity.getLogEnd().getLedTerm() == 0
                        ? LeaderProbe.Reply.STEPPED_DOWN
                        : LeaderProbe.Reply.LEADS)
                .orElse(LeaderProbe.Reply.NONE);
    }

    @Override
    public boolean isGranted(PreVoteRequest request, int needed) {
        List<String> others = raft.peers().stream()
                .map(peer -> peer.getId().toString())
                .filter(peer -> !peer.equals(request.getLeader()) && !peer.equals(id()))
                .map(PeerIds::node)
                .toList();
        return peers.requestPreVotes(others, request, needed, timeout);
    }

    @Override
    public void suspect(@Nullable String leader) {
        candidacy.suspect(leader);
    }

    @Override
    public void stand(LeaderProbe.Silence against) {
        candidacy.stand(against.leader());
    }
}
