// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.MemberStatus;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.access.NodePolicy;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.discovery.ClusterBootstrap;
import io.holdfast.server.discovery.VersionAgreement;
import io.holdfast.server.raft.PeerIds;
import java.io.IOException;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Start of a node that belongs to no cluster yet.
 *
 * @param others requests the identities of the other nodes in the configuration
 */
record FirstStart(
        NodeConfig config, DataFolder folder, NodeView view, NodePolicy policy, Supplier<List<Identity>> others) {
    private static final long POLL_MILLIS = 100;

    /**
     * Waits until the node is a member or can be added, and stores that in its data folder.
     *
     * @param version receives the version that all members agree to, so that a new cluster starts with it
     */
    ClusterBootstrap.Decision await(IntConsumer version) throws IOException, InterruptedException, NodeStartException {
        ClusterBootstrap bootstrap =
                new ClusterBootstrap(folder.peerId(), config.members().size() - 1);
        while (true) {
            List<Identity> answers = others.get();
            if (answers.stream().anyMatch(Identity::getAuthenticationEnabled)) {
                policy.mark(true);
            }
            ClusterBootstrap.Decision decision = bootstrap.decide(answers);
            if (decision.state() == NodeState.MEMBER) {
                becomeMember(decision, answers);
                version.accept(VersionAgreement.of(members(decision), view.identity(), answers, others));
                return decision;
            }
            if (decision.state() != NodeState.FORMING && !folder.restoredOn().isEmpty()) {
                throw new NodeStartException(
                        "this node has a restored state for a new cluster, but other nodes belong to the cluster "
                                + decision.cluster() + "; stop them, empty their data folders, and start all nodes");
            }
            if (decision.state() == NodeState.JOINING) {
                folder.joining(decision.cluster());
                return decision;
            }
            view.found(decision.state());
            Thread.sleep(POLL_MILLIS);
        }
    }

    private void becomeMember(ClusterBootstrap.Decision decision, List<Identity> answers)
            throws IOException, NodeStartException {
        List<String> restored = Stream.concat(Stream.of(view.identity()), answers.stream())
                .map(Identity::getRestoredOn)
                .filter(node -> !node.isEmpty())
                .distinct()
                .sorted()
                .toList();
        if (restored.size() > 1) {
            throw new NodeStartException(
                    "the nodes " + restored
                            + " each have a restored state, but only one may; empty the data folders of the others, and start all nodes");
        }
        if (!restored.isEmpty() && folder.restoredOn().isEmpty()) {
            folder.awaitStateOf(restored.get(0));
        }
        folder.joined(
                decision.cluster(),
                decision.peers(),
                answers.stream().mapToLong(Identity::getPeersIndex).max().orElse(0));
    }

    private static List<MemberStatus> members(ClusterBootstrap.Decision decision) {
        return decision.peers().stream()
                .map(RaftPeerId::valueOf)
                .map(id -> MemberStatus.newBuilder()
                        .setNode(PeerIds.node(id))
                        .setIncarnation(PeerIds.incarnation(id))
                        .build())
                .toList();
    }
}
