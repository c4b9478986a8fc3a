// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.cli.common.ConfigOption;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.common.ReleaseVersion;
import io.holdfast.cli.common.Signal;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.OwnNames;
import io.holdfast.server.config.Ports;
import io.holdfast.server.node.Node;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.server.warmup.WarmUp;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs one node in the foreground, as a service manager does. SIGTERM stops it without loss. */
@Command(
        name = "node",
        description =
                "Runs one node in the foreground, until SIGTERM or Ctrl-C. SIGHUP reloads the settings of its log.",
        mixinStandardHelpOptions = true,
        versionProvider = ReleaseVersion.class)
public final class NodeCommand implements Callable<Integer> {
    @Mixin
    private ConfigOption config = new ConfigOption();

    @Option(
            names = {"-n", "--node"},
            paramLabel = "NAME",
            required = true,
            description = "The name of the node in the configuration.")
    private String name = "";

    /**
     * True if the node stops when its standard input is closed. So a test that is killed leaves no nodes: its end of
     * the pipe closes. Such a node has no warm-up.
     */
    @Option(names = "--while-stdin-open", hidden = true)
    private boolean whileStdinOpen;

    @Override
    public Integer call() throws NodeStartException, InterruptedException {
        NodeLog log = new NodeLog();
        ClusterConfig cluster = config.read();
        log.apply(cluster.logging());
        Signal.named("HUP").ifPresent(hangUp -> hangUp.handle(() -> log.reload(config.file())));
        if (whileStdinOpen) {
            StdinWatch.haltAtEnd();
        }
        NodeShutdown.beforeStart(
                () -> OwnNames.await(cluster.requireMember(name), HostAddresses.SYSTEM, OwnNames.PATIENCE));
        NodeConfig node = ConfigReader.read(config.file(), name);
        Ports.requireFree(node.self());
        Duration warmUpLimit = whileStdinOpen ? Duration.ZERO : WarmUp.limit(System.getenv());
        Node running = Node.start(node);
        log.hide(WarmUp.MARK);
        WarmUp warmUp = WarmUp.start(running, node, warmUpLimit);
        NodeShutdown shutdown = NodeShutdown.onSignal(running, warmUp::close);
        shutdown.keepMajorityIfAsked();
        running.awaitTermination();
        // Also reached after a signal; the process then ends when its shutdown hook has ended.
        shutdown.nodeEndedByItself();
        return ExitCode.FAILED;
    }
}
