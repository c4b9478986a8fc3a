// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.discovery;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.raft.ClusterIds;
import io.holdfast.server.raft.PeerIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Decides whether a node may join its cluster.
 *
 * <p>A new cluster is formed when all nodes of the configuration respond and none of them belongs to a cluster. Its
 * members are the incarnations of these nodes. Afterwards, a node is a member only with the data folder with which it
 * was added. A node with an empty folder has forgotten its votes, so an operator must replace it.
 */
public final class ClusterBootstrap {
    private static final Decision WAIT = new Decision(NodeState.FORMING, "", List.of());

    private final RaftPeerId self;
    private final int others;

    public ClusterBootstrap(RaftPeerId self, int others) {
        this.self = self;
        this.others = others;
    }

    /**
     * Result of the decision.
     *
     * @param state the state of this node
     * @param cluster the id of the cluster that this node belongs to, or waits to join; empty if there is none, or if
     *     it has no id
     * @param peers the peer ids of the members if this node is a member; otherwise empty
     */
    public record Decision(NodeState state, String cluster, List<String> peers) {}

    /** Decides from the answers of the other nodes. */
    public Decision decide(List<Identity> answers) {
        List<Identity> formed = answers.stream()
                .filter(identity -> identity.getPeersCount() > 0)
                .sorted(Comparator.comparingLong(Identity::getPeersIndex).reversed())
                .toList();
        if (!formed.isEmpty()) {
            boolean same =
                    formed.stream().map(Identity::getClusterId).distinct().count() == 1;
            return same ? join(formed.get(0)) : WAIT; // one of them has the wrong data folder, and will stop
        }
        boolean allForming = answers.size() == others
                && answers.stream().allMatch(identity -> identity.getState() == NodeState.FORMING);
        return allForming ? form(answers) : WAIT;
    }

    private Decision join(Identity member) {
        List<String> peers = member.getPeersList();
        if (peers.contains(self.toString())) {
            return member.getPeersChanging()
                    ? new Decision(NodeState.JOINING, member.getClusterId(), List.of())
                    : new Decision(NodeState.MEMBER, member.getClusterId(), peers);
        }
        boolean nameIsTaken = peers.stream().anyMatch(peer -> PeerIds.node(peer).equals(PeerIds.node(self)));
        return new Decision(nameIsTaken ? NodeState.UNADMITTED : NodeState.JOINING, member.getClusterId(), List.of());
    }

    private Decision form(List<Identity> answers) {
        List<String> peers = new ArrayList<>();
        peers.add(self.toString());
        answers.forEach(identity -> peers.add(
                PeerIds.of(identity.getNode(), identity.getIncarnation()).toString()));
        peers.sort(null);
        return new Decision(NodeState.MEMBER, ClusterIds.formedBy(peers), List.copyOf(peers));
    }
}
