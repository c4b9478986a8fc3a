// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.demo;

import io.holdfast.chaos.cluster.ClusterClients;
import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.server.remote.CommandFailedException;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Starts a cluster and clients, kills nodes and clients, and shows that nothing is lost. Every statement is checked
 * before it is printed, and the first one that is wrong ends the demo.
 */
@Command(
        name = "holdfast demo",
        description = "Starts three nodes and some clients on this machine, kills them one after the other, "
                + "and shows that nothing is lost. Takes about a minute, and leaves no process or file " + "behind.",
        mixinStandardHelpOptions = true)
public final class Demo implements Callable<Integer> {
    /**
     * TTL of the sessions. It is longer than the start of three JVMs on a busy machine, so that sessions survive the
     * loss of all nodes.
     */
    static final Duration TTL = Duration.ofMinutes(2);

    @Option(names = "--keep", description = "Keep the folder with data and logs.")
    private boolean keep;

    @Option(names = "--secure", description = "Use TLS on all ports, and authentication.")
    private boolean secure;

    private final Reporter reporter = new Reporter();

    public static void main(String[] args) {
        System.exit(new CommandLine(new Demo()).execute(args));
    }

    @Override
    public Integer call() {
        long begin = System.nanoTime();
        try {
            run();
        } catch (Reporter.FalseStatementException
                | ClusterFaultException
                | CommandFailedException
                | HoldfastException
                | InterruptedException e) {
            System.err.println("holdfast: the demo failed: " + e.getMessage());
            return 1;
        }
        System.out.printf(
                "%nAll statements were true. The demo took %d s, and no process is left.%n",
                Reporter.millisSince(begin) / 1000);
        return 0;
    }

    private void run() throws InterruptedException {
        reporter.begin("Three nodes");
        System.out.println("           starting their processes, and waiting for a leader");
        try (ProcessCluster cluster =
                ProcessCluster.start(ClusterPlan.of(3).shortLived().secure(secure))) {
            // Keep the folder until the end: it contains the logs.
            cluster.keepFolder(true);
            System.out.println("           data and logs are in " + cluster.folder());
            try {
                run(cluster);
            } catch (RuntimeException e) {
                System.err.println("holdfast: at the time of the failure, " + cluster.condition());
                throw e;
            }
            cluster.keepFolder(keep);
        }
    }

    private void run(ProcessCluster cluster) throws InterruptedException {
        cluster.nodes()
                .forEach(node -> reporter.report(node + " serves clients at "
                        + cluster.config().requireMember(node).client()));
        reporter.report("all are ready, " + cluster.leader() + " leads");
        try (HoldfastClient client = ClusterClients.builder(cluster.addresses())
                .clientName("demo")
                .ttl(TTL)
                .connect()) {
            new DemoScenario(cluster, client, reporter).run();
        }
    }
}
