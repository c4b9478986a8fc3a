// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.raft.PeerIds;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Asks the other nodes whether this node must not use its data folder any more: another node may have replaced it, or
 * the others may belong to another cluster.
 */
final class MembershipCheck {
    private final DataFolder folder;
    private final int nodes;
    private final Supplier<List<Identity>> others;

    /**
     * Creates the check of a node.
     *
     * @param nodes the number of nodes in the configuration
     * @param others requests the identities of the other nodes; may block until they respond
     */
    MembershipCheck(DataFolder folder, int nodes, Supplier<List<Identity>> others) {
        this.folder = folder;
        this.nodes = nodes;
        this.others = others;
    }

    /**
     * Returns the problem, and what the operator must do. Returns empty if the nodes that respond report no problem, or
     * if this node is not a member yet. Blocks until the others respond.
     */
    String problem() {
        List<Identity> answers = others.get();
        String otherCluster = otherCluster(answers);
        return otherCluster.isEmpty() && !folder.peers().isEmpty() ? replaced(answers) : otherCluster;
    }

    /**
     * Returns the problem if the others belong to another cluster; otherwise empty. Blocks until the others respond.
     */
    String otherCluster() {
        return otherCluster(others.get());
    }

    /**
     * Requires a majority of nodes of another cluster. A single such node may itself have the wrong folder. If there is
     * a majority of them, the nodes of this cluster cannot have one.
     */
    private String otherCluster(List<Identity> answers) {
        String own = folder.cluster();
        Map<String, List<String>> byCluster = answers.stream()
                .filter(identity -> isOther(own, identity))
                .collect(Collectors.groupingBy(
                        Identity::getClusterId,
                        TreeMap::new,
                        Collectors.mapping(Identity::getNode, Collectors.toList())));
        for (Map.Entry<String, List<String>> other : byCluster.entrySet()) {
            if (other.getValue().size() > Math.max(nodes, folder.peers().size()) / 2) {
                return "the data folder " + folder.path() + " belongs to the cluster " + own + ", but "
                        + String.join(", ", other.getValue()) + " belong to the cluster " + other.getKey()
                        + ", which is a new cluster or has other data folders. To add this node to that cluster, empty"
                        + " the folder, start the node and run 'bin/holdfast member replace"
                        + " " + PeerIds.node(folder.peerId())
                        + "'. To continue with the cluster of this folder, start the other nodes with the folders"
                        + " that belong to it";
            }
        }
        return "";
    }

    private static boolean isOther(String own, Identity identity) {
        String cluster = identity.getClusterId();
        return !own.isEmpty() && !cluster.isEmpty() && !cluster.equals(own);
    }

    /** Returns the problem if the newest list of members lacks this node. Older lists may precede its addition. */
    private String replaced(List<Identity> answers) {
        String self = folder.peerId().toString();
        return answers.stream()
                .filter(identity -> identity.getState() == NodeState.MEMBER && !identity.getPeersChanging())
                .filter(identity -> !isOther(folder.cluster(), identity))
                .filter(identity -> identity.getPeersIndex() >= folder.peerSet().index())
                .max(Comparator.comparingLong(Identity::getPeersIndex))
                .map(Identity::getPeersList)
                .filter(peers -> !peers.contains(self))
                .map(peers -> peers.stream().anyMatch(peer -> PeerIds.node(peer).equals(PeerIds.node(self)))
                        ? "this node was replaced by " + peers + " while it was down"
                        : "this node was removed from the cluster, whose members are " + peers)
                .map(reason -> reason + ": empty " + folder.path() + " before you use it again")
                .orElse("");
    }
}
