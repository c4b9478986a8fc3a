// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.cli.common.ConfigOption;
import io.holdfast.cli.common.Subcommand;
import io.holdfast.protocol.v1.BackupHeader;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.node.NewCluster;
import io.holdfast.server.node.NodeStartException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prepares a new cluster from a backup. */
@Command(
        name = "restore",
        description = {
            "Creates a new cluster from a backup.",
            "Run it once, on the machine of one node, and then start all nodes. All data folders must be empty. The sessions of the backup end, and fencing tokens continue above all earlier ones."
        })
public final class RestoreCommand extends Subcommand {
    @Mixin
    private ConfigOption option = new ConfigOption();

    @Option(
            names = {"-n", "--node"},
            paramLabel = "NAME",
            description = "The node that gets the state. Default: the first node on this machine.")
    private String node = "";

    @Parameters(paramLabel = "FILE", description = "The backup, or - for standard input.")
    private Path file = Path.of("");

    @Override
    public Integer call() throws IOException, NodeStartException {
        ClusterConfig config = option.read();
        String name = node.isEmpty() ? firstLocal(config) : node;
        BackupHeader header = new NewCluster(config.forNode(name), Instant.now())
                .restore(file)
                .header();
        return print(
                name + " has the state of the cluster " + header.getClusterId() + " at index " + header.getIndex()
                        + " (" + header.getTime()
                        + ").\nStart all nodes; the others need empty data folders. Then restart the clients.",
                Map.of("node", name, "backup", header));
    }

    private String firstLocal(ClusterConfig config) {
        return config.members().stream()
                .map(MemberConfig::name)
                .filter(name -> LocalNode.isHere(config, name))
                .findFirst()
                .orElseThrow(() -> usage("no node of " + config.file() + " is on this machine; name one with --node"));
    }
}
