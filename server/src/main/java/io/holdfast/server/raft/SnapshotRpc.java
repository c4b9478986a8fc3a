// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Ratis' gRPC transport with five changes: it connects to advertised addresses ({@link PeerRoutes}), it wakes appenders
 * less often, it sends snapshots from mapped files ({@link MappedChunks}), it reports the followers that receive a
 * snapshot ({@link FollowerTracker}), and a {@link VoteGuard} checks all votes. Ratis creates it by the name of the
 * class.
 */
public final class SnapshotRpc implements RpcType {
    private static final String VOTES = VoteGuard.class.getName();
    private static final String ROUTES = PeerRoutes.class.getName();

    /** Creates the transport. Ratis calls this constructor by reflection. */
    public SnapshotRpc() {}

    /** Returns the parameters of a server with this transport. */
    static Parameters parameters(VoteGuard votes, PeerRoutes routes) {
        Parameters parameters = new Parameters();
        parameters.put(VOTES, votes, VoteGuard.class);
        parameters.put(ROUTES, routes, PeerRoutes.class);
        return parameters;
    }

    @Override
    public String name() {
        return SnapshotRpc.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        VoteGuard votes = parameters.getNonNull(VOTES, VoteGuard.class);
        PeerRoutes routes = parameters.getNonNull(ROUTES, PeerRoutes.class);
        return new GrpcFactory(parameters) {
            @Override
            public GrpcServices newRaftServerRpc(RaftServer server) {
                return GuardedRpc.sending(super.newRaftServerRpc(GuardedRpc.receiving(server, votes)), votes, routes);
            }

            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
                return new Appender(server, leader, follower);
            }
        };
    }

    private static final class Appender extends GrpcLogAppender {
        Appender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
            super(server, leader, follower);
        }

        @Override
        public GrpcServicesImpl getServerRpc() {
            return GuardedRpc.services(getServer().getRaftServer().getServerRpc());
        }

        /**
         * Wakes this appender only if it has something to send. Ratis also calls this for each reply and each commit,
         * and the thread would only go back to sleep. The next entry or heartbeat carries the commit index in any case.
         */
        @Override
        public void notifyLogAppender() {
            if (!isRunning() || shouldSendAppendEntries()) {
                super.notifyLogAppender();
            }
        }

        @Override
        public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String id, SnapshotInfo snapshot) {
            FollowerInfo follower = getFollower();
            ((ReplicatedState) getServer().getStateMachine())
                    .followers()
                    .sending(
                            follower.getId().toString(),
                            follower::getMatchIndex,
                            () -> follower.getLastRpcResponseTime().elapsedTimeMs());
            return new MappedChunks(super.newInstallSnapshotRequests(id, snapshot), snapshot.getFiles());
        }
    }
}
