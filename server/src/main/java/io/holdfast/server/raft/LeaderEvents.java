// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.statemachine.Kernel;
import java.util.Collection;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.TransactionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the beginning and the end of this node's leadership from Ratis to the listener. */
final class LeaderEvents implements StateMachine.LeaderEventApi {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderEvents.class);

    final FollowerTracker followers = new FollowerTracker(System::nanoTime);

    private final LiveState state;
    private final Supplier<RaftServer.Division> division;
    private final LeadershipListener listener;
    private final FatalErrorHandler fatalErrors;

    LeaderEvents(LiveState state, Supplier<RaftServer.Division> division, RaftObservers observers) {
        this.state = state;
        this.division = division;
        this.listener = observers.leadership();
        this.fatalErrors = observers.fatalErrors();
    }

    private long currentTerm() {
        return division.get().getInfo().getCurrentTerm();
    }

    @Override
    public void notifyLeaderReady() {
        Kernel kernel = state.kernel();
        if (kernel != null) {
            long term = currentTerm();
            RatisLog log = new RatisLog(division.get(), term, new RoundReads(state, kernel, fatalErrors));
            synchronized (state.rowsLock) {
                listener.leadershipGained(term, kernel, log);
            }
        }
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        listener.leadershipLost(currentTerm());
    }

    void leaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        LOG.info("leader changed leader={}", leader);
        if (!member.getPeerId().equals(leader)) {
            listener.leadershipLost(currentTerm());
        }
    }

    @Override
    public void notifyFollowerSlowness(RaftProtos.RoleInfoProto leader, RaftPeer follower) {
        followers.notResponding(follower.getId().toString());
    }
}
