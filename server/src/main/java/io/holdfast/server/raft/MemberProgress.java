// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.protocol.v1.MemberStatus;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;

/** Reports the members of the group and, on the leader, how far each has replicated the log. Safe for any thread. */
public final class MemberProgress {
    private final RaftServer.Division division;
    private final Supplier<List<RaftPeer>> voters;
    private final CommitTimes commits = new CommitTimes();

    MemberProgress(RaftServer.Division division, Supplier<List<RaftPeer>> voters) {
        this.voters = voters;
        this.division = division;
    }

    void tick() {
        long committed = division.getRaftLog().getLastCommittedIndex();
        commits.add(committed, Arrays.stream(confirmedIndexes()).min().orElse(committed), System.nanoTime());
    }

    /** Returns the voters and, on the leader, the learners, in the order of their names. */
    public List<MemberStatus> members() {
        Map<String, MemberStatus> members = new TreeMap<>();
        for (RaftPeer peer : voters.get()) {
            members.put(
                    PeerIds.node(peer.getId()), status(peer.getRaftPeerProto()).build());
        }
        followers().forEach(follower -> members.put(follower.getNode(), follower));
        return List.copyOf(members.values());
    }

    /** Returns the nodes to which this node replicates; empty if it does not lead. */
    public List<MemberStatus> followers() {
        // Ratis has both lists in the same order. Their lengths differ only while a member is added or removed.
        List<RaftProtos.ServerRpcProto> contacts =
                division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
        long[] confirmed = confirmedIndexes();
        long committed = division.getRaftLog().getLastCommittedIndex();
        List<MemberStatus> followers = new ArrayList<>();
        for (int i = 0; i < contacts.size(); i++) {
            MemberStatus.Builder follower = status(contacts.get(i).getId())
                    .setLastContactMillis(contacts.get(i).getLastRpcElapsedTimeMs());
            if (confirmed.length == contacts.size()) {
                follower.setLagEntries(Math.max(0, committed - confirmed[i]))
                        .setLagMillis(TimeUnit.NANOSECONDS.toMillis(commits.lagNanos(confirmed[i], System.nanoTime())));
            }
            followers.add(follower.build());
        }
        return followers;
    }

    /** Returns the last committed entry that all responding followers have. */
    long confirmedByResponding() {
        long committed = division.getRaftLog().getLastCommittedIndex();
        return committed
                - followers().stream()
                        .filter(follower -> follower.getLastContactMillis() <= FollowerTracker.LOST_MILLIS)
                        .mapToLong(MemberStatus::getLagEntries)
                        .max()
                        .orElse(0);
    }

    private long[] confirmedIndexes() {
        return Objects.requireNonNullElse(division.getInfo().getFollowerMatchIndices(), new long[0]);
    }

    private MemberStatus.Builder status(RaftProtos.RaftPeerProto peer) {
        RaftPeerId id = RaftPeerId.valueOf(peer.getId());
        return MemberStatus.newBuilder()
                .setNode(PeerIds.node(id))
                .setIncarnation(PeerIds.incarnation(id))
                .setLearner(division.getRaftConf().getPeer(id) == null)
                .setClientAddress(peer.getClientAddress())
                .setRaftAddress(peer.getAddress());
    }
}
