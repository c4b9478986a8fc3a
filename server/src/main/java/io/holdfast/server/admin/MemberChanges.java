// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.MemberChanged;
import io.holdfast.protocol.v1.MemberReplaced;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.raft.GroupMembership;
import io.holdfast.server.raft.PeerIds;
import io.holdfast.server.raft.RaftNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the members and the leader, as requested by an operator. Only the leader can use this class.
 *
 * <p>Changes run one after the other. Each may be repeated after any failure: it skips the steps that are complete.
 */
public final class MemberChanges {
    private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);
    private static final long TRANSFER_MILLIS = 3_000;
    private static final Duration REACH = Duration.ofSeconds(5);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final NodeConfig config;
    private final PeerDiscovery peers;
    private final IntSupplier clusterVersion;
    private final ReentrantLock changing = new ReentrantLock();

    public MemberChanges(NodeConfig config, PeerDiscovery peers, IntSupplier clusterVersion) {
        this.config = config;
        this.peers = peers;
        this.clusterVersion = clusterVersion;
    }

    /** Runs a change of members after all earlier ones. */
    <T> T exclusively(LimitedCalls.Task<T> change) throws IOException {
        changing.lock();
        try {
            return change.run();
        } finally {
            changing.unlock();
        }
    }

    /** Runs the action unless a change of members runs. No change begins meanwhile. */
    public void ifIdle(Runnable action) {
        if (changing.tryLock()) {
            try {
                action.run();
            } finally {
                changing.unlock();
            }
        }
    }

    /** Transfers leadership to a member, or to any other member if the name is empty. Returns the new leader. */
    String transfer(RaftNode raft, String node) throws IOException {
        GroupMembership members = settled(raft);
        if (node.isEmpty()) {
            return PeerIds.node(members.transferToMostCaughtUp(TRANSFER_MILLIS));
        }
        RaftPeer to = members.find(node)
                .orElseThrow(() -> new IOException("there is no member " + node + "; the members are " + names(raft)));
        if (!responds(raft, to)) {
            throw new IOException(node + " does not respond, so it cannot lead; start it, or choose another member");
        }
        members.transfer(to.getId(), TRANSFER_MILLIS);
        return node;
    }

    /** Adds the node at an address, and returns when it votes. */
    MemberChanged add(RaftNode raft, String node, Endpoint address) throws IOException {
        GroupMembership members = settled(raft);
        RaftPeer joining = newcomer(raft, node, address);
        Optional<RaftPeer> present = members.find(node);
        if (present.isEmpty()) {
            requireQuorum(raft, raft.peers(), "adding " + node);
            admit(members, joining, address);
        } else if (!present.get().getId().equals(joining.getId())) {
            throw new IOException("the cluster has a member " + node + " with another data folder; use 'member replace "
                    + node + "', or another name");
        }
        return MemberChanged.newBuilder()
                .setChanged(present.isEmpty())
                .addAllMembers(names(raft))
                .build();
    }

    MemberChanged remove(RaftNode raft, String node) throws IOException {
        GroupMembership members = settled(raft);
        Optional<RaftPeer> present = members.find(node);
        if (present.isPresent()) {
            dismiss(raft, members, present.get());
        }
        return MemberChanged.newBuilder()
                .setChanged(present.isPresent())
                .addAllMembers(names(raft))
                .build();
    }

    /**
     * Removes a member, and adds the node that now runs under its name with an empty data folder. If that node is the
     * member already, the result has no removed peer.
     *
     * @param address the client address of the new node; empty if it is unchanged
     */
    MemberReplaced replace(RaftNode raft, String node, String address) throws IOException {
        GroupMembership members = settled(raft);
        Optional<RaftPeer> gone = members.find(node);
        if (gone.isEmpty()) {
            throw new IOException("there is no member " + node + "; the members are " + names(raft)
                    + ". Run 'member add " + node + "' to add a node, or to finish an interrupted replacement");
        }
        Endpoint at = Endpoint.parse(address.isEmpty() ? gone.get().getClientAddress() : address);
        RaftPeer joining = newcomer(raft, node, at);
        MemberReplaced.Builder replaced =
                MemberReplaced.newBuilder().setAddedPeer(joining.getId().toString());
        if (!gone.get().getId().equals(joining.getId())) {
            dismiss(raft, members, gone.get());
            admit(members, joining, at);
            replaced.setRemovedPeer(gone.get().getId().toString());
        }
        return replaced.build();
    }

    /** Waits for a change that an earlier leader has begun. */
    private static GroupMembership settled(RaftNode raft) throws IOException {
        Polling.until(
                PATIENCE,
                () -> !raft.peerSet().isChanging() && raft.peerSet().index() <= raft.committedIndex(),
                "an earlier change of members is not committed; start the members that are down, then try again");
        return new GroupMembership(raft);
    }

    private void dismiss(RaftNode raft, GroupMembership members, RaftPeer gone) throws IOException {
        if (gone.getId().equals(raft.id())) {
            throw new IOException("the leader cannot remove itself; transfer leadership first");
        }
        List<RaftPeer> rest = raft.peers().stream()
                .filter(peer -> !peer.getId().equals(gone.getId()))
                .toList();
        requireQuorum(raft, rest, "removing " + PeerIds.node(gone.getId()));
        LOG.info("removing member peer={}", gone.getId());
        members.remove(gone);
    }

    /**
     * Requires that the members which stay and respond are a majority both with and without the changed node. After a
     * restart during the change, Ratis does not let that node vote. A single member is exempt, or it could never grow.
     */
    private void requireQuorum(RaftNode raft, List<RaftPeer> staying, String change) throws IOException {
        List<String> silent = staying.stream()
                .filter(peer -> !responds(raft, peer))
                .map(peer -> PeerIds.node(peer.getId()))
                .sorted()
                .toList();
        int needed = Math.min(staying.size(), (staying.size() + 1) / 2 + 1);
        if (staying.size() - silent.size() < needed) {
            throw new IOException(change + " could lose the quorum: it needs " + needed + " of the " + staying.size()
                    + " other members, but " + silent + " do not respond; start or remove these first");
        }
    }

    /** Returns whether the member runs now with its own data folder, and has recently answered the leader. */
    private boolean responds(RaftNode raft, RaftPeer member) {
        String node = PeerIds.node(member.getId());
        boolean replicates = raft.progress().followers().stream()
                .anyMatch(follower -> follower.getNode().equals(node)
                        && follower.getLastContactMillis()
                                < 2 * config.raft().electionMax().toMillis());
        return member.getId().equals(raft.id())
                || (replicates
                        && stateOf(member, Endpoint.parse(member.getClientAddress()))
                                .filter(state -> state != NodeState.STOPPING)
                                .isPresent());
    }

    /** Adds a node. It starts Raft when it finds that the cluster has no member of its name. */
    private void admit(GroupMembership members, RaftPeer joining, Endpoint address) throws IOException {
        Polling.until(
                PATIENCE,
                () -> stateOf(joining, address).equals(Optional.of(NodeState.JOINING)),
                joining.getId() + " is not ready to be added; check its log, then try again");
        LOG.info("adding learner peer={}", joining.getId());
        members.add(joining);
        LOG.info("learner promoted peer={}", joining.getId());
    }

    private Optional<NodeState> stateOf(RaftPeer peer, Endpoint address) {
        return peers.identity(PeerIds.node(peer.getId()), address)
                .filter(identity -> identity.getIncarnation().equals(PeerIds.incarnation(peer.getId())))
                .map(Identity::getState);
    }

    /** Returns the node at an address, after it has found the cluster. Refuses a node that cannot be a member. */
    private RaftPeer newcomer(RaftNode raft, String node, Endpoint address) throws IOException {
        String silent =
                node + " does not respond at " + address + "; start it with an empty data folder, then try again";
        Polling.until(REACH, () -> peers.identity(node, address).isPresent(), silent);
        Polling.until(
                PATIENCE,
                () -> peers.identity(node, address)
                        .filter(found -> found.getState() != NodeState.FORMING)
                        .isPresent(),
                node + " has not found this cluster; its configuration must list a member that runs");
        Identity found = peers.identity(node, address).orElseThrow(() -> new IOException(silent));
        RaftPeerId id = PeerIds.of(node, found.getIncarnation());
        boolean wasRemoved =
                found.getState() == NodeState.MEMBER && !raft.peerSet().peers().contains(id.toString());
        if (wasRemoved || peers.isOther(found.getClusterId())) {
            throw new IOException(
                    node
                            + " has the data of another cluster or of a former member; stop it, empty its data folder, and start it again");
        }
        int version = ClusterVersions.of(found.getMaxVersion());
        if (version < clusterVersion.getAsInt()) {
            throw new IOException(node + " supports versions up to " + version + ", but the cluster has version "
                    + clusterVersion.getAsInt() + "; upgrade the node, or raise its max-version");
        }
        return PeerIds.peer(
                id,
                found.getRaftAddress(),
                found.getClientAddress().isEmpty() ? address.toString() : found.getClientAddress());
    }

    private static List<String> names(RaftNode raft) {
        return raft.peerSet().peers().stream().map(PeerIds::node).toList();
    }
}
