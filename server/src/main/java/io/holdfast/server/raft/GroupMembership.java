// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.protocol.v1.MemberStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;

/** Changes the members and the leader of the Raft group. Only the leader can use it. */
public final class GroupMembership {

    private final RaftNode raft;

    public GroupMembership(RaftNode raft) {
        this.raft = raft;
    }

    /** Returns the member with that name, if there is one. */
    public Optional<RaftPeer> find(String node) {
        return raft.peers().stream()
                .filter(peer -> PeerIds.node(peer.getId()).equals(node))
                .findFirst();
    }

    /** Removes a member. */
    public void remove(RaftPeer gone) throws IOException {
        List<RaftPeer> rest = new ArrayList<>(raft.peers());
        rest.removeIf(peer -> peer.getId().equals(gone.getId()));
        change(rest);
    }

    /** Adds a member. Ratis replicates to it as a learner, and makes it a voter when it has caught up. */
    public void add(RaftPeer joining) throws IOException {
        List<RaftPeer> all = new ArrayList<>(raft.peers());
        all.add(joining);
        change(all);
    }

    /** Transfers leadership to a member. */
    public void transfer(RaftPeerId to, long timeoutMillis) throws IOException {
        if (raft.peers().stream().anyMatch(peer -> peer.getPriority() != 0)) {
            // A leader of cluster version 1 raises the priority of its successor, which prevents the next transfer.
            change(raft.peers().stream()
                    .map(peer -> RaftPeer.newBuilder(peer).setPriority(0).build())
                    .toList());
        }
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        TransferLeadershipRequest request = new TransferLeadershipRequest(
                raft.clientId(), raft.server().getId(), raft.groupId(), raft.nextCall(), to, timeoutMillis);
        try {
            check(raft.server().transferLeadership(request));
        } catch (IOException e) {
            // Ratis does not cancel the timer of a completed transfer, so that timer can fail a later one too early.
            if (!String.valueOf(e.getMessage()).contains("TIMED_OUT") || !leadsBefore(to, deadline)) {
                throw e;
            }
        }
    }

    /** Waits until a member leads, at most until a {@link System#nanoTime}, and returns whether it does. */
    private boolean leadsBefore(RaftPeerId member, long deadline) {
        while (!leads(member) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
        return leads(member);
    }

    private boolean leads(RaftPeerId member) {
        RaftPeer leader = raft.leader();
        return leader != null && leader.getId().equals(member);
    }

    /** Transfers leadership to the voter that lags least, and returns that member. */
    public RaftPeerId transferToMostCaughtUp(long timeoutMillis) throws IOException {
        RaftPeerId best = raft.progress().followers().stream()
                .filter(member -> !member.getLearner())
                .min(Comparator.comparingLong(MemberStatus::getLagEntries)
                        .thenComparingLong(MemberStatus::getLastContactMillis))
                .map(member -> PeerIds.of(member.getNode(), member.getIncarnation()))
                .orElseThrow(() -> new IOException("this cluster has no other member"));
        transfer(best, timeoutMillis);
        return best;
    }

    private void change(List<RaftPeer> members) throws IOException {
        check(raft.server()
                .setConfiguration(new SetConfigurationRequest(
                        raft.clientId(),
                        raft.server().getId(),
                        raft.groupId(),
                        raft.nextCall(),
                        SetConfigurationRequest.Arguments.newBuilder()
                                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                                .setServersInCurrentConf(raft.peers())
                                .setServersInNewConf(members)
                                .build())));
    }

    private static void check(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) {
            throw new IOException(
                    "Ratis refused the change: " + reply.getException().getMessage(), reply.getException());
        }
    }
}
