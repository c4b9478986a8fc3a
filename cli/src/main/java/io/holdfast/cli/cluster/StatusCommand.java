// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.common.TextTable;
import io.holdfast.cli.common.UnitFormat;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.MemberView;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Shows the status of all nodes. */
@Command(
        name = "status",
        description = "Shows the members, the leader, the state of each node, and problems. Ends with 1 if no leader"
                + " responds, or if the disk of a node makes no progress.")
public final class StatusCommand extends ClusterSubcommand {
    @Override
    public Integer call() {
        try (ClusterConnection cluster = connect()) {
            ClusterReport report = new ClusterReport(cluster.views(), config());
            print(
                    report.withWarnings(text(report)),
                    Map.of(
                            "leader", report.leader().map(NodeStatus::getNode).orElse(""),
                            "members", report.members(),
                            "nodes",
                                    report.views().stream()
                                            .map(StatusCommand::data)
                                            .toList(),
                            "warnings", report.warnings()));
            Optional<String> failure = report.failure();
            if (failure.isPresent()) {
                throw new CommandFailedException(failure.get());
            }
            return ExitCode.OK;
        }
    }

    private static Object data(MemberView view) {
        return view.status()
                .<Object>map(status -> status)
                .orElse(Map.of("node", view.name(), "not_ready", view.problem()));
    }

    private static String text(ClusterReport report) {
        TextTable nodes = new TextTable(
                "NODE",
                "STATE",
                "RELEASE",
                "TERM",
                "LOG END",
                "APPLIED",
                "SNAPSHOT",
                "DISK USED",
                "DISK FREE",
                "READY");
        for (MemberView view : report.views()) {
            view.status()
                    .ifPresentOrElse(
                            status -> nodes.row(
                                    view.name(),
                                    status.getState(),
                                    status.getVersion(),
                                    status.getTerm(),
                                    status.hasLogEnd()
                                            ? status.getLogEnd().getTerm() + ":"
                                                    + status.getLogEnd().getIndex()
                                            : "-",
                                    status.getAppliedIndex(),
                                    status.getSnapshotIndex() == 0 ? "-" : status.getSnapshotIndex(),
                                    UnitFormat.bytes(status.getDiskUsedBytes()),
                                    UnitFormat.bytes(status.getDiskFreeBytes()),
                                    view.ready() ? "yes" : view.notReady()),
                            () -> nodes.row(
                                    view.name(), "UNREACHABLE", "-", "-", "-", "-", "-", "-", "-", view.problem()));
        }
        return (report.members().isEmpty() ? "" : report.memberTable() + "\n\n")
                + nodes
                + report.leader()
                        .map(leader -> "\n\n" + summary(report, leader))
                        .orElse("");
    }

    private static String summary(ClusterReport report, NodeStatus leader) {
        return ("Cluster %s, version %d: %d of %d voters are ready; %s leads."
                        + " Sessions: %d, connections: %d, watches: %d.")
                .formatted(
                        leader.getClusterId(),
                        ClusterVersions.of(leader.getClusterVersion()),
                        report.voters().stream().filter(MemberView::ready).count(),
                        report.voters().size(),
                        leader.getNode(),
                        leader.getSessions(),
                        leader.getConnections(),
                        report.views().stream()
                                .flatMap(view -> view.status().stream())
                                .mapToLong(NodeStatus::getWatches)
                                .sum());
    }
}
