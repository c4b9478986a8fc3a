// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.cli.node.NodeLaunch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the processor time and the memory of nodes whose clients make no calls. */
@Command(
        name = "idle",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Measures the processor time and memory of a new cluster with idle sessions. Needs Linux.")
public final class IdleCommand implements Callable<Integer> {
    /** Time after which each client has resumed or lost its session: three times the TTL. */
    private static final long FAILOVER_MILLIS = 30_000;

    @Option(
            names = "--sessions",
            split = ",",
            paramLabel = "N",
            description = "The numbers of sessions, with one row for each.")
    private List<Integer> sessions = List.of(1_000, 0);

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            defaultValue = "45s",
            description = "The time before the first row. Later rows wait a third of it.")
    private Duration warmup = Duration.ZERO;

    @Option(names = "--time", paramLabel = "TIME", defaultValue = "20s", description = "The duration of each row.")
    private Duration time = Duration.ZERO;

    @Option(
            names = "--peers",
            split = ",",
            paramLabel = "NAME",
            description = "Other systems that run at the same time, such as zookeeper or before.")
    private List<Product> peers = List.of();

    @Option(names = "--registered", description = "Gives each client of Holdfast a registration.")
    private boolean isRegistered;

    @Option(names = "--rest-with-entries", description = "Sets that key of the section sessions.")
    private boolean restsWithEntries;

    @Option(names = "--kill-leader", description = "Kills Holdfast's leader after each row, and counts lost sessions.")
    private boolean killsLeader;

    @Option(names = "--simulated", description = "Replaces Holdfast's clients by a model that needs one thread.")
    private boolean isSimulated;

    @Option(
            names = "--second-connections",
            paramLabel = "N",
            description =
                    "The most simulated clients with a second connection. Lower it if file descriptors are short.")
    private int secondConnections = 20_000;

    @Option(
            names = "--idle",
            paramLabel = "TIME",
            defaultValue = "0s",
            description = "The time from the start of the clusters to their clients, which end the nodes' warm-up.")
    private Duration idle = Duration.ZERO;

    @Option(names = "--profile", description = "Writes flame graphs of Holdfast's nodes for each row and failover.")
    private boolean isProfiled;

    private final List<IdleClients> fleets = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (secondConnections < 0) {
            System.err.println("--second-connections is " + secondConnections + "; use a number from 0.");
            return 2;
        }
        NodeLaunch.prepareFully(System.err::println);
        Path folder = Layout.newResults("idle");
        long lost = 0;
        try {
            for (Product product : EnumSet.of(Product.HOLDFAST, peers.toArray(Product[]::new))) {
                Deployment cluster = new Deployment(product, folder);
                fleets.add(new IdleClients(cluster, isSimulated && product == Product.HOLDFAST));
                if (restsWithEntries && product == Product.HOLDFAST) {
                    Path config = HoldfastSetup.config(cluster.layout, false);
                    Files.writeString(config, Files.readString(config) + "sessions: {rest-with-entries: true}\n");
                }
                cluster.start();
            }
            Thread.sleep(idle.toMillis());
            for (int row = 0; row < sessions.size(); row++) {
                lost += row(sessions.get(row), warmup.toMillis() / (row == 0 ? 1 : 3));
            }
        } finally {
            for (IdleClients fleet : fleets) {
                fleet.kill();
                fleet.cluster.close();
            }
        }
        return lost == 0 ? 0 : 1;
    }

    /** Prints a row, and returns the number of sessions that Holdfast has lost. */
    private long row(int count, long warmupMillis) throws IOException, InterruptedException {
        for (IdleClients fleet : fleets) {
            fleet.connect(count, secondConnections);
            if (isRegistered && fleet.cluster.product.isHoldfast()) {
                fleet.request("register");
            }
        }
        IdleClients own = fleets.get(0);
        Set<String> opened = new HashSet<>(own.request("sessions"));
        opened.remove("0"); // a client without a session
        Thread.sleep(warmupMillis);
        Map<String, Long> profiled = startProfile(own.cluster, -1);
        measure(count);
        stopProfile(own.cluster, profiled, "idle-" + count);
        if (killsLeader) {
            int leader = own.cluster.leader();
            profiled = startProfile(own.cluster, leader);
            own.cluster.kill(leader);
            Thread.sleep(FAILOVER_MILLIS);
            stopProfile(own.cluster, profiled, "failover-" + count);
        }
        long lost = count
                - own.request("sessions").stream().filter(opened::contains).count();
        System.out.printf(
                "holdfast, %d sessions%s: %d lost; the leader has had at most %d MiB resident%n",
                count,
                isSimulated ? " of simulated clients" : "",
                lost,
                Usage.peakMebibytes(own.cluster.pid(own.cluster.leader())));
        own.cluster.start();
        return lost;
    }

    /** Starts the profilers, if any, and returns their processes. A negative number omits no node. */
    private Map<String, Long> startProfile(Deployment cluster, int omittedNode) throws IOException {
        Map<String, Long> nodes = new TreeMap<>();
        for (int node = 0; isProfiled && node < cluster.product.nodes; node++) {
            if (node != omittedNode) {
                nodes.put("node-" + node, cluster.pid(node));
            }
        }
        return FlameGraphs.start(nodes);
    }

    private static void stopProfile(Deployment cluster, Map<String, Long> nodes, String name) throws IOException {
        FlameGraphs.stop(cluster, nodes, name).values().forEach(page -> System.out.println("Profile: " + page));
    }

    private void measure(int count) throws IOException, InterruptedException {
        List<Usage> used = new ArrayList<>();
        for (IdleClients fleet : fleets) {
            used.add(fleet.usage());
        }
        Thread.sleep(time.toMillis());
        for (int i = 0; i < fleets.size(); i++) {
            Usage since = fleets.get(i).usage().since(used.get(i));
            Product product = fleets.get(i).cluster.product;
            System.out.printf(
                    "%s, %d sessions: %d nodes, then the client processes, use %s %% of a core%n",
                    product, count, product.nodes, since.percentages(time.toMillis()));
        }
    }
}
