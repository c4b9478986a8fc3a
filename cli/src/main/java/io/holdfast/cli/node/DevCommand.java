// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.cli.common.Subcommand;
import io.holdfast.cli.common.TextTable;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.Ports;
import io.holdfast.server.node.GuestNode;
import io.holdfast.server.node.Node;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.server.node.Polling;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.server.remote.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a cluster of one node for development. */
@Command(name = "dev", description = "Runs one node on loopback without a configuration file, until SIGTERM or Ctrl-C.")
public final class DevCommand extends Subcommand {
    private static final String NODE = "n1";
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int RAFT_OFFSET = 100;
    private static final int HTTP_OFFSET = 200;
    private static final int MAX_PORT = 65_535 - HTTP_OFFSET;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description =
                    "The client port. Raft uses PORT + 100, and the console PORT + 200. 0 selects free ports. Default: 4501.")
    private int port = 4501;

    @Option(
            names = "--data",
            paramLabel = "FOLDER",
            description = "Keeps the data in this folder. Default: a temporary folder, which is deleted at the end.")
    private @Nullable Path data;

    /** Folder of a {@link PrivateNode}. It stops when its standard input is closed. */
    @Option(names = "--private", hidden = true)
    private @Nullable Path privateFolder;

    private @Nullable PrivateNode privateNode;

    @Override
    public Integer call() throws IOException, NodeStartException, InterruptedException {
        if (port < 0 || port > MAX_PORT) {
            throw usage("--port is " + port + "; use 0 to " + MAX_PORT);
        }
        if (port == 0 && data != null) {
            throw usage("a data folder stores its ports, so --data needs a --port other than 0");
        }
        if (privateFolder != null && data != null) {
            throw usage("a private node does not sync its data, so it takes no --data");
        }
        if (privateFolder != null) {
            StdinWatch.haltAtEnd();
            privateNode = new PrivateNode(privateFolder, NODE);
            NodeLog.onlyErrors();
        }
        Path folder = data != null ? data : temporaryFolder();
        try {
            ClusterConfig cluster = ConfigReader.singleNode(port(0), port(RAFT_OFFSET), port(HTTP_OFFSET), folder);
            new NodeLog().apply(cluster.logging());
            NodeConfig config = cluster.forNode(NODE);
            if (privateNode != null) {
                config = privateNode.configure(config);
            }
            serve(config, () -> cleanUp(folder));
            return Node.FATAL_EXIT_CODE; // after a signal, the shutdown hook ends the process with 0
        } finally {
            cleanUp(folder);
        }
    }

    private Path temporaryFolder() throws IOException {
        return privateFolder != null
                ? Files.createTempDirectory(privateFolder, "data-")
                : Files.createTempDirectory("holdfast-dev-");
    }

    private int port(int offset) {
        return port == 0 ? FreePorts.next().port() : port + offset;
    }

    private void serve(NodeConfig config, Runnable afterClose)
            throws IOException, NodeStartException, InterruptedException {
        Ports.requireFree(config.self());
        CountDownLatch failed = new CountDownLatch(1);
        GuestNode guest = GuestNode.start(config, failure -> failed.countDown());
        Node node = guest.node();
        NodeShutdown shutdown = NodeShutdown.onSignal(node, afterClose);
        try {
            if (!Polling.within(PATIENCE, () -> node.isServing() || guest.isStopping())) {
                throw new CommandFailedException("the node is not ready after a minute: " + node.notReady());
            }
            if (!guest.isStopping()) {
                announce(config);
            }
            failed.await();
        } catch (CommandFailedException | IOException e) {
            guest.close();
            throw e;
        } finally {
            shutdown.nodeEndedByItself();
        }
    }

    private void announce(NodeConfig config) throws IOException {
        if (privateNode != null) {
            privateNode.announce(config);
            return;
        }
        MemberConfig self = config.self();
        String console = config.security().url(self.advertised().http());
        print(
                new TextTable("Clients:", self.advertised().client().toString())
                        .row("Console:", console)
                        .row("Data:", self.data() + (data == null ? " (deleted at the end; --data keeps it)" : "")),
                Map.of("endpoints", List.of(self.advertised().client()), "console", console, "data", self.data()));
    }

    private synchronized void cleanUp(Path folder) {
        try {
            if (data == null && Files.exists(folder)) {
                FileTrees.delete(folder);
            }
        } catch (IOException e) {
            warn(folder + " was not deleted: " + e);
        }
    }
}
