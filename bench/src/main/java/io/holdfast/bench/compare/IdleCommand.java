// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.cli.node.NodeLaunch;
import io.holdfast.client.HoldfastClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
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

    private final Deque<HoldfastClient> clients = new ArrayDeque<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        NodeLaunch.prepare(System.err::println);
        try (Deployment cluster = new Deployment(Product.HOLDFAST, Layout.newResults("idle"))) {
            cluster.start();
            try {
                for (int row = 0; row < sessions.size(); row++) {
                    resize(cluster, sessions.get(row));
                    Thread.sleep(warmup.toMillis() / (row == 0 ? 1 : 3));
                    measure(cluster);
                }
            } finally {
                resize(cluster, 0);
            }
        }
        return 0;
    }

    private void resize(Deployment cluster, int count) {
        while (clients.size() < count) {
            clients.push(HoldfastClient.connect(cluster.layout.clientAddresses()));
        }
        while (clients.size() > count) {
            clients.pop().close();
        }
    }

    private void measure(Deployment cluster) throws IOException, InterruptedException {
        List<Long> processes = List.of(
                cluster.pid(0),
                cluster.pid(1),
                cluster.pid(2),
                ProcessHandle.current().pid());
        Usage before = Usage.read(processes);
        Thread.sleep(time.toMillis());
        Usage used = Usage.read(processes).since(before);
        System.out.printf(
                "%d sessions: nodes and clients use %s %% of a core; the leader is node %d; largest node %d MiB%n",
                clients.size(), used.percentages(time.toMillis()), cluster.leader() + 1, used.residentMebibytes());
    }
}
