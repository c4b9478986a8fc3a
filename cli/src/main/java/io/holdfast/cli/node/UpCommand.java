// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.cli.common.ConfigOption;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.common.LoginOptions;
import io.holdfast.cli.common.StandardStreams;
import io.holdfast.cli.common.Subcommand;
import io.holdfast.cli.common.TextTable;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.config.AdvertisedAddresses;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.Ports;
import io.holdfast.server.config.UnitParser;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.MemberView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts the nodes of the cluster on this machine in the background, and waits until the cluster serves clients. */
@Command(
        name = "up",
        description = {
            "Starts all nodes of the configuration that are on this machine, in the background, and waits until they"
                    + " are ready. Nodes that run already are not changed.",
            "The log of node n1 is beside its data folder: data/n1.log."
        })
public final class UpCommand extends Subcommand {
    private static final long POLL_MILLIS = 100;
    private static final long TAKE_BACK_MILLIS = 10_000;

    @Mixin
    private ConfigOption option = new ConfigOption();

    @Mixin
    private LoginOptions login = new LoginOptions();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = Seconds.class,
            defaultValue = "60",
            description = "Maximum time to wait for the cluster; seconds if it has no unit. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds;

    @Override
    public Integer call() {
        if (StandardStreams.areNamedBy(option.file())) {
            throw usage("nodes in the background cannot read '--config -'; name a file, or use 'holdfast node'");
        }
        ClusterConfig config = option.read();
        config.warnings().forEach(this::warn);
        NodeLaunch.prepare(this::warn);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        List<StartLock> locks = new ArrayList<>();
        try (ClusterConnection cluster = login.connect(config)) {
            lockLocalNodes(config, deadline, locks);
            List<LocalNode> toStart = notRunning(config, cluster);
            for (LocalNode node : toStart) {
                // Check everything before the first start, so that no node is started if another one cannot start.
                ConfigReader.read(option.file(), node.name());
                Ports.requireFree(node.member());
            }
            Map<LocalNode, Process> started = new LinkedHashMap<>();
            String leader;
            try {
                toStart.forEach(node -> started.put(node, node.start()));
                leader = awaitReady(config, cluster, started, deadline);
            } catch (ConfigException e) {
                started.forEach(UpCommand::stopStarted);
                throw e;
            }
            report(config, leader);
        } finally {
            locks.forEach(StartLock::close);
        }
        return ExitCode.OK;
    }

    /** Locks the nodes in the order of the configuration, so that two {@code up} cannot wait for each other. */
    private void lockLocalNodes(ClusterConfig config, long deadline, List<StartLock> locks) {
        for (MemberConfig member : config.members()) {
            LocalNode node = new LocalNode(option.file(), member);
            if (node.isHere()) {
                locks.add(node.lockForStart(deadline));
            }
        }
    }

    /** Stops a node that was started, because another one cannot be started. */
    private static void stopStarted(LocalNode node, Process process) {
        process.toHandle().destroy();
        if (!node.awaitEnd(process.toHandle(), TAKE_BACK_MILLIS)) {
            process.destroyForcibly();
        }
    }

    private List<LocalNode> notRunning(ClusterConfig config, ClusterConnection cluster) {
        List<LocalNode> toStart = new ArrayList<>();
        for (MemberView view : cluster.views()) {
            if (config.member(view.name()).isEmpty()) {
                continue;
            }
            LocalNode node = new LocalNode(option.file(), config.requireMember(view.name()));
            if (view.status().isPresent() || node.process().isPresent()) {
                long pid = view.status().isPresent()
                        ? view.status().get().getProcessId()
                        : node.process().map(ProcessHandle::pid).orElse(0L);
                warn(node.name() + " already runs (process " + pid + ")");
            } else if (node.isHere()) {
                toStart.add(node);
            } else {
                warn(node.name() + " is on another machine (" + view.address()
                        + "); start it there: holdfast node --config FILE --node " + node.name());
            }
        }
        return toStart;
    }

    private String awaitReady(
            ClusterConfig config, ClusterConnection cluster, Map<LocalNode, Process> started, long deadline) {
        while (true) {
            started.forEach(UpCommand::requireAlive);
            List<MemberView> views = cluster.views();
            List<String> leaders = views.stream()
                    .filter(MemberView::serves)
                    .map(view -> view.name())
                    .toList();
            boolean allReady = views.stream()
                    .filter(view -> LocalNode.isHere(config, view.name()))
                    .allMatch(view -> view.ready() || needsOperator(view));
            if (allReady && !leaders.isEmpty()) {
                views.stream()
                        .filter(UpCommand::needsOperator)
                        .forEach(view -> warn(view.name() + ": " + view.notReady()));
                return leaders.get(0);
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new CommandFailedException("the cluster is not ready after " + timeoutSeconds + " s: "
                        + ClusterConnection.problems(views) + "; the nodes' logs are beside their data folders");
            }
            ClusterConnection.sleep(POLL_MILLIS);
        }
    }

    /** Returns whether the node waits until it is added or replaced. */
    private static boolean needsOperator(MemberView view) {
        return view.status()
                .map(NodeStatus::getState)
                .filter(state -> state == NodeState.JOINING || state == NodeState.UNADMITTED)
                .isPresent();
    }

    private static void requireAlive(LocalNode node, Process process) {
        if (process.isAlive()) {
            return;
        }
        String lastOutput = node.lastOutput();
        if (process.exitValue() == ExitCode.UNUSABLE) {
            throw new ConfigException(lastOutput.replaceFirst("^holdfast: ", ""));
        }
        System.err.println(lastOutput);
        throw new CommandFailedException(node.name() + " ended after its start with exit code " + process.exitValue()
                + "; its last output is above, and its log is " + node.log());
    }

    private void report(ClusterConfig config, String leader) {
        TextTable table = new TextTable("NODE", "CLIENTS", "RAFT", "CONSOLE AND METRICS", "DATA");
        for (MemberConfig member : config.members()) {
            AdvertisedAddresses at = member.advertised();
            table.row(member.name(), at.client(), at.raft(), config.security().url(at.http()), member.data());
        }
        List<String> endpoints = config.members().stream()
                .map(member -> member.advertised().client().toString())
                .toList();
        print(
                table + "\nThe cluster '" + config.cluster() + "' is up; " + leader + " leads.\nClients connect to "
                        + String.join(",", endpoints),
                Map.of("cluster", config.cluster(), "leader", leader, "endpoints", endpoints));
    }

    /** Reads a duration or a number of seconds, and rounds it up to seconds. */
    static final class Seconds implements CommandLine.ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            if (text.matches("[-+]?\\d+")) {
                return Integer.valueOf(text);
            }
            Duration time = UnitParser.duration(text)
                    .orElseThrow(
                            () -> new CommandLine.TypeConversionException("'" + text + "' " + UnitParser.NO_DURATION));
            return (int) Math.min(
                    Integer.MAX_VALUE, time.plusSeconds(1).minusNanos(1).toSeconds());
        }
    }
}
