// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.cli.common.ConfigOption;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.common.LoginOptions;
import io.holdfast.cli.common.Subcommand;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.MemberView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Stops the nodes that {@code up} started. */
@Command(
        name = "down",
        description = "Stops the nodes that `holdfast up` started on this machine. Kills a node that does not stop"
                + " within 10 s. Their data is kept.")
public final class DownCommand extends Subcommand {
    private static final long PATIENCE_MILLIS = TimeUnit.SECONDS.toMillis(10);

    @Mixin
    private ConfigOption option = new ConfigOption();

    @Mixin
    private LoginOptions login = new LoginOptions();

    @Override
    public Integer call() {
        ClusterConfig config = option.read();
        Map<LocalNode, ProcessHandle> running = new LinkedHashMap<>();
        for (MemberConfig member : config.members()) {
            LocalNode node = new LocalNode(option.file(), member);
            node.process().ifPresent(process -> running.put(node, process));
        }
        running.values().forEach(ProcessHandle::destroy);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PATIENCE_MILLIS);
        List<String> lines = new ArrayList<>();
        running.forEach((node, process) -> lines.add(stop(node, process, deadline)));
        print(
                running.isEmpty() ? "no node that `holdfast up` started is running" : String.join("\n", lines),
                Map.of("stopped", running.keySet().stream().map(LocalNode::name).toList()));
        return reportOthers(config);
    }

    private static String stop(LocalNode node, ProcessHandle process, long deadline) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        if (node.awaitEnd(process, Math.max(1, left))) {
            return node.name() + " stopped (process " + process.pid() + ")";
        }
        process.destroyForcibly();
        if (!node.awaitEnd(process, PATIENCE_MILLIS)) {
            throw new CommandFailedException(
                    node.name() + " (process " + process.pid() + ") cannot be killed; check it with ps");
        }
        return node.name() + " killed (process " + process.pid() + "): it did not stop within " + PATIENCE_MILLIS / 1000
                + " s; see " + node.log();
    }

    /**
     * Reports nodes that another program started. This command does not stop them, but the user must know that they
     * still run.
     */
    private int reportOthers(ClusterConfig config) {
        int code = ExitCode.OK;
        try (ClusterConnection cluster = login.connect(config)) {
            for (MemberView view : cluster.views()) {
                if (view.status().isPresent() && LocalNode.isHere(config, view.name())) {
                    warn(view.name() + " still runs (process "
                            + view.status().map(NodeStatus::getProcessId).orElse(0L)
                            + "); `holdfast up` did not start it, so stop it with the program that started it");
                    code = ExitCode.FAILED;
                }
            }
        }
        return code;
    }
}
