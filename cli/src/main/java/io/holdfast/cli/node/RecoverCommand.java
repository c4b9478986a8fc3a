// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.cli.common.ConfigOption;
import io.holdfast.cli.common.LoginOptions;
import io.holdfast.cli.common.Subcommand;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.node.NewCluster;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.MemberView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prepares a new cluster from the data folder of one node. */
@Command(
        name = "recover",
        description = {
            "Creates a new cluster from one stopped node, after a majority was lost permanently.",
            RecoverCommand.WARNING
        })
public final class RecoverCommand extends Subcommand {
    static final String WARNING =
            "WARNING: acknowledged changes that this node has not received are LOST. Changes that were never acknowledged may take effect. All sessions end. The old members must never run again: two clusters would grant the same locks.";

    @Mixin
    private ConfigOption option = new ConfigOption();

    @Mixin
    private LoginOptions login = new LoginOptions();

    @Option(
            names = {"-n", "--node"},
            paramLabel = "NAME",
            required = true,
            description = "The surviving node on this machine.")
    private String node = "";

    @Option(names = "--force-new-cluster", description = "Accepts the loss. Without it, nothing is changed.")
    private boolean forced;

    @Override
    public Integer call() throws IOException, NodeStartException {
        ClusterConfig config = option.read();
        NodeConfig survivor = config.forNode(node);
        warn(WARNING);
        if (!forced) {
            throw usage("nothing was changed; add --force-new-cluster to accept this");
        }
        requireStopped(config);
        Path archive = new NewCluster(survivor, Instant.now()).recover();
        return print(
                node + " has the first state of a new cluster. Its previous files are in " + archive
                        + ".\nStart all nodes; the others need empty data folders. Then restart the clients.",
                Map.of("node", node, "previous_files", archive));
    }

    private void requireStopped(ClusterConfig config) {
        try (ClusterConnection cluster = login.connect(config)) {
            List<MemberView> views = cluster.views();
            if (views.stream().anyMatch(MemberView::serves)) {
                throw new CommandFailedException(
                        "the cluster has a leader, so it needs no recovery; use 'member replace' for a node that has lost its data");
            }
            List<String> running = views.stream()
                    .filter(MemberView::runs)
                    .map(MemberView::name)
                    .toList();
            if (!running.isEmpty()) {
                throw new CommandFailedException("the nodes " + running + " still run; stop them first");
            }
        }
    }
}
