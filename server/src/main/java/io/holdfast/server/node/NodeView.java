// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.Member;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.server.access.NodePolicy;
import io.holdfast.server.admin.NodeInfo;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.housekeeping.DiskGuard;
import io.holdfast.server.housekeeping.LeaderProbe;
import io.holdfast.server.raft.LastResult;
import io.holdfast.server.raft.PeerIds;
import io.holdfast.server.raft.PeerSet;
import io.holdfast.server.raft.RaftNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** State of this node and of its cluster, for clients, operators and other nodes. */
public final class NodeView implements NodeInfo {
    private static final Logger LOG = LoggerFactory.getLogger(NodeView.class);
    /** Maximum staleness of a ready node, unless heartbeats are too rare to confirm it. */
    private static final long READY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final NodeConfig config;
    private final DataFolder folder;
    private final DiskGuard disk;
    private final NodePolicy policy;
    private final RaftSlot raft;
    private final IntSupplier watches;
    private final LastResult<List<RaftPeer>, List<Member>> members =
            new LastResult<>(peers -> peers.stream().map(NodeView::member).toList());
    private volatile NodeState state = NodeState.FORMING;
    private final long startNanos = System.nanoTime();
    private volatile boolean awaitsStop;

    NodeView(
            NodeConfig config,
            DataFolder folder,
            DiskGuard disk,
            NodePolicy policy,
            RaftSlot raft,
            IntSupplier watches) {
        this.watches = watches;
        this.policy = policy;
        this.config = config;
        this.disk = disk;
        this.folder = folder;
        this.raft = raft;
    }

    void found(NodeState next) {
        if (state == next || state == NodeState.STOPPING) {
            return;
        }
        state = next;
        switch (next) {
            case UNADMITTED ->
                LOG.warn(
                        "node not admitted node={}: the cluster has a member of this name, but this data folder is"
                                + " empty and its votes are lost. Run 'bin/holdfast member replace {}' to add this node"
                                + " as a new member",
                        config.self().name(),
                        config.self().name());
            case JOINING ->
                LOG.info(
                        "waiting until the leader adds this node node={}",
                        config.self().name());
            case MEMBER ->
                LOG.info("node is a member node={} cluster={}", config.self().name(), config.cluster());
            case FORMING, STOPPING, NODE_STATE_UNSPECIFIED, UNRECOGNIZED -> {}
        }
    }

    void noteAwaitedStop() {
        awaitsStop = true;
    }

    /** Updates the state and the data folder when the members have changed. */
    void noteMembership(RaftNode now) {
        PeerSet members = now.peerSet();
        boolean isMember =
                !members.isChanging() && members.peers().contains(now.id().toString());
        if (isMember && !members.peers().equals(folder.peers())) {
            try {
                folder.joined(folder.cluster(), members.peers(), members.index());
            } catch (IOException e) {
                LOG.warn("membership not stored cause={}", e.toString());
            }
        }
        if (!folder.peers().isEmpty()) {
            found(NodeState.MEMBER);
        }
    }

    @Override
    public Optional<RaftNode> raft() {
        return raft.get();
    }

    @Override
    public NodeState state() {
        return state;
    }

    /** Returns the identity of this node for other nodes. */
    @Override
    public Identity identity() {
        RaftNode now = raft.get().orElse(null);
        PeerSet members = now == null || now.peers().isEmpty() ? folder.peerSet() : now.peerSet();
        Identity.Builder identity = Identity.newBuilder()
                .setCluster(config.cluster())
                .setNode(config.self().name())
                .setIncarnation(folder.incarnation())
                .setState(state)
                .setReady(notReady().isEmpty())
                .setUptimeMillis(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos))
                .setAwaitsStop(awaitsStop)
                .setRaftAddress(config.self().advertised().raft().toString())
                .setClientAddress(config.self().advertised().client().toString())
                .setMaxVersion(config.maxVersion())
                .setRestoredOn(folder.restoredOn())
                .setDiskLow(disk.isLow())
                .setDiskVeryLow(disk.isVeryLow())
                .setAuthenticationEnabled(policy.get().isEnabled())
                .addAllPeers(members.peers())
                .setPeersIndex(members.index())
                .setPeersChanging(members.isChanging())
                // must be read last: the folder never contains peers without the id of their cluster
                .setClusterId(cluster());
        if (now != null) {
            identity.setLogEnd(now.logEnd())
                    .setSlowestDiskMillis(
                            TimeUnit.NANOSECONDS.toMillis(now.stalls().slowestNanos()));
            now.stalls().syncAgeNanos().ifPresent(age -> identity.setSyncAgeMillis(TimeUnit.NANOSECONDS.toMillis(age)));
        }
        return identity.build();
    }

    @Override
    public int watches() {
        return watches.getAsInt();
    }

    @Override
    public String cluster() {
        return folder.cluster();
    }

    /** Returns the reason why this node is not ready; empty if it is ready. */
    @Override
    public String notReady() {
        Optional<RaftNode> now = raft.get();
        return switch (state) {
            case FORMING, NODE_STATE_UNSPECIFIED, UNRECOGNIZED ->
                folder.peers().isEmpty()
                        ? "forming: waiting until all nodes of the configuration respond"
                        : "recovering: loading the snapshot and the log";
            case UNADMITTED ->
                "the cluster has a member of this name, but this data folder is empty: run 'bin/holdfast member"
                        + " replace "
                        + config.self().name() + "'";
            case JOINING ->
                "not a member yet: run 'bin/holdfast member add "
                        + config.self().name() + "'";
            case STOPPING -> "stopping";
            case MEMBER -> now.map(this::notReady).orElse("Raft is starting");
        };
    }

    private String notReady(RaftNode raft) {
        String stall = raft.stalls().reason();
        if (!stall.isEmpty()) {
            return stall;
        }
        if (raft.hasResigned()) {
            return "resigned as the leader, because the disk made no progress";
        }
        if (raft.leader() == null) {
            return raft.votes().isRestricted()
                    ? "no leader is known; the log of this node is incomplete after a crash or a restore, so it votes only when all"
                            + " members run"
                    : "no leader is known";
        }
        long committed = raft.staleness().leadersCommit();
        if (committed < 0) {
            return "the leader has not reported its commit index yet";
        }
        long behind = committed - raft.info().getLastAppliedIndex();
        long limit = Math.max(READY_NANOS, config.raft().electionMin().toNanos());
        if (raft.state().kernel() == null || raft.staleness().nanos().orElse(Long.MAX_VALUE) > limit) {
            return behind > 0 ? "catching up: " + behind + " entries behind" : "no recent contact with a majority";
        }
        return raft.info().isLeader() && !raft.info().isLeaderReady() ? "elected, but not serving yet" : "";
    }

    @Override
    public List<Member> members() {
        List<RaftPeer> peers = raft.get().map(RaftNode::peers).orElse(List.of());
        if (!peers.isEmpty()) {
            return members.of(peers);
        }
        return config.members().stream()
                .map(member -> Member.newBuilder()
                        .setNode(member.name())
                        .setAddress(member.advertised().client().toString())
                        .build())
                .toList();
    }

    private static Member member(RaftPeer peer) {
        return Member.newBuilder()
                .setNode(PeerIds.node(peer.getId()))
                .setAddress(peer.getClientAddress())
                .build();
    }

    @Override
    public boolean isElecting() {
        RaftNode now = raft.get().orElse(null);
        return now != null
                && now.isMember()
                && !now.stalls().isStalled() // it may never learn the result
                && !now.followsLeader(LeaderProbe.missedHeartbeat(config.raft().electionMin()));
    }

    @Override
    public NotLeader hint() {
        NotLeader.Builder hint = NotLeader.newBuilder()
                .addAllMembers(members())
                .setCluster(cluster())
                .setRelays(true);
        RaftPeer leader = raft.get().map(RaftNode::leader).orElse(null);
        if (leader != null && !PeerIds.node(leader.getId()).equals(config.self().name())) {
            hint.setLeader(PeerIds.node(leader.getId())).setLeaderAddress(leader.getClientAddress());
        }
        return hint.build();
    }

    @Override
    public boolean hasObject(String name) {
        return raft.hasName(name);
    }
}
