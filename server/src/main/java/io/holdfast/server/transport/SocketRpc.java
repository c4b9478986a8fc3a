// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/** Type of the transport, for the settings of Ratis. Ratis creates it by the name of the class. */
public final class SocketRpc implements RpcType {
    private static final String HOOKS = TransportHooks.class.getName();

    /** Creates the type. Ratis calls this constructor by reflection. */
    public SocketRpc() {}

    /** Returns the parameters of a server with this transport. */
    public static Parameters parameters(TransportHooks hooks) {
        Parameters parameters = new Parameters();
        parameters.put(HOOKS, hooks, TransportHooks.class);
        return parameters;
    }

    /** Returns the rounds of a server with this transport. */
    public static LeadershipRounds roundsOf(RaftServer.Division division) {
        return transportOf(division).rounds();
    }

    /** Returns the nanoseconds of a round trip from a leader to its nearest majority; 0 on a fast network. */
    public static long networkNanos(RaftServer.Division division) {
        return NetworkDelay.ofMajority(otherVoters(division).stream()
                .map(transportOf(division)::delayOf)
                .toList());
    }

    /** Returns all voters but this server. */
    public static List<RaftPeerId> otherVoters(RaftServer.Division division) {
        List<RaftPeerId> others = new ArrayList<>();
        for (RaftPeer voter : division.getRaftConf().getCurrentPeers()) {
            others.add(voter.getId());
        }
        others.remove(division.getId());
        return others;
    }

    private static SocketTransport transportOf(RaftServer.Division division) {
        return (SocketTransport) division.getRaftServer().getServerRpc();
    }

    @Override
    public String name() {
        return SocketRpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        TransportHooks hooks = parameters.getNonNull(HOOKS, TransportHooks.class);
        return new ServerFactory() {
            @Override
            public RpcType getRpcType() {
                return SocketRpc.this;
            }

            @Override
            public RaftServerRpc newRaftServerRpc(RaftServer server) {
                return new SocketTransport(server, hooks);
            }

            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
                Supplier<PeerLink> links = () -> new PeerLink(
                        () -> hooks.addressOf(follower.getPeer()),
                        hooks.tls(),
                        server.properties().maxRpcTimeoutMs());
                NetworkDelay delay = transportOf(server).delayOf(follower.getId());
                return new Replicator(
                        server, leader, follower, hooks, roundsOf(server), delay, links.get(), links.get());
            }
        };
    }
}
