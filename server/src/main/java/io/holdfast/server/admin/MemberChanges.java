// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.MemberReplaced;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.raft.GroupMembership;
import io.holdfast.server.raft.PeerIds;
import io.holdfast.server.raft.RaftNode;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Transfers leadership and replaces members, as requested by an operator. Only the leader can use this class. */
final class MemberChanges {
    private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);
    private static final long TRANSFER_MILLIS = 3_000;
    private static final long REACH_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_MILLIS = 100;

    private final NodeConfig config;
    private final PeerDiscovery peers;

    MemberChanges(NodeConfig config, PeerDiscovery peers) {
        this.config = config;
        this.peers = peers;
    }

    /** Transfers leadership to a member, or to any other member if the name is empty. Returns the new leader. */
    String transfer(RaftNode raft, String node) throws IOException {
        GroupMembership members = new GroupMembership(raft);
        if (node.isEmpty()) {
            return PeerIds.node(members.transferToMostCaughtUp(TRANSFER_MILLIS));
        }
        RaftPeer to = members.find(node)
                .orElseThrow(() -> new IOException("there is no member " + node + " in " + raft.peers()));
        members.transfer(to.getId(), TRANSFER_MILLIS);
        return node;
    }

    /**
     * Replaces the member with that name: removes it, and adds the node that now runs under its name, with the new peer
     * id of its empty data folder. After each step, a majority of the nodes that have their data can commit entries.
     *
     * <p>May be repeated; steps that are already complete are skipped.
     */
    MemberReplaced replace(RaftNode raft, String node) throws IOException {
        if (node.equals(config.self().name())) {
            throw new IOException("the leader cannot replace itself; transfer leadership first");
        }
        MemberConfig place = config.members().stream()
                .filter(member -> member.name().equals(node))
                .findFirst()
                .orElseThrow(() -> new IOException("the configuration has no node " + node));
        Identity newcomer = newcomer(node);
        RaftPeer joining = PeerIds.peer(
                PeerIds.of(node, newcomer.getIncarnation()),
                newcomer.getRaftAddress(),
                place.advertisedClient().toString());
        GroupMembership members = new GroupMembership(raft);
        Optional<RaftPeer> gone = members.find(node);
        if (gone.isPresent() && gone.get().getId().equals(joining.getId())) {
            return replaced("", joining); // the node is a member already, and has not noticed it yet
        }
        if (gone.isPresent()) {
            LOG.info("removing member peer={}", gone.get().getId());
            members.remove(gone.get());
        }
        awaitJoining(node, newcomer);
        LOG.info("adding member peer={}", joining.getId());
        members.add(joining);
        return replaced(gone.map(peer -> peer.getId().toString()).orElse(""), joining);
    }

    private static MemberReplaced replaced(String removed, RaftPeer added) {
        return MemberReplaced.newBuilder()
                .setRemovedPeer(removed)
                .setAddedPeer(added.getId().toString())
                .build();
    }

    private Identity newcomer(String node) throws IOException {
        Identity identity = identity(node);
        long deadline = System.nanoTime() + WAIT_NANOS;
        while (identity.getState() == NodeState.FORMING && System.nanoTime() < deadline) {
            pause(); // the node has just started, and is looking for its cluster
            identity = identity(node);
        }
        if (identity.getState() == NodeState.UNADMITTED || identity.getState() == NodeState.JOINING) {
            return identity;
        }
        throw new IOException(node + " has its data, so it need not be replaced; its state is " + identity.getState()
                + ". To replace it nevertheless, stop it, empty its data folder and start it again");
    }

    /**
     * Returns the identity of a node. The first call may fail for a node that was down, because its channel reconnects
     * with a delay.
     */
    private Identity identity(String node) throws IOException {
        long deadline = System.nanoTime() + REACH_NANOS;
        Optional<Identity> answer = peers.identity(node);
        while (answer.isEmpty() && System.nanoTime() < deadline) {
            pause();
            answer = peers.identity(node);
        }
        return answer.orElseThrow(
                () -> new IOException(node + " does not respond; start it with an empty data folder, then try again"));
    }

    /** Waits until the new node is ready. It starts Raft when it finds that the cluster has no member of its name. */
    private void awaitJoining(String node, Identity newcomer) throws IOException {
        long deadline = System.nanoTime() + WAIT_NANOS;
        while (System.nanoTime() < deadline) {
            Optional<Identity> now = peers.identity(node);
            if (now.isPresent() && !now.get().getIncarnation().equals(newcomer.getIncarnation())) {
                throw new IOException(node + " was started with another data folder meanwhile; try again");
            }
            if (now.isPresent() && now.get().getState() == NodeState.JOINING) {
                return;
            }
            pause();
        }
        throw new IOException(node + " is not ready to be added; check its log, then try again");
    }

    private static void pause() throws IOException {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
