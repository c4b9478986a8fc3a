// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Operation;
import io.holdfast.bench.driver.Window;
import io.holdfast.cli.node.NodeLaunch;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the times in which a new cluster and restarted nodes serve. */
@Command(
        name = "restarts",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Measures starts and restarts of nodes, in a cluster of its own. Needs Linux.")
public final class RestartsCommand implements Callable<Integer> {
    private static final Load HEAVY = new Load(Operation.ADD, 256, 0);
    private static final Load STEADY = new Load(Operation.ADD, 16, 1_000);
    private static final long KILL_PERIOD_MILLIS = 7_000;

    @Option(names = "--adds", paramLabel = "N", description = "The number of adds before the restart of all nodes.")
    private long adds = 1_100_000;

    @Option(names = "--kills", paramLabel = "N", description = "The number of leaders to kill, one every 7 s.")
    private int kills = 5;

    /** Action on the nodes. */
    private interface Action {
        void run() throws IOException, InterruptedException;
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        NodeLaunch.prepareFully(System.err::println);
        try (Deployment cluster = new Deployment(Product.HOLDFAST, Layout.newResults("restarts"))) {
            print("new cluster, all nodes ready", timed(cluster::start));
            long added = 0;
            while (added < adds) {
                added += cluster.run(HEAVY, 2_000).latencies().getTotalCount();
            }
            IntStream.range(0, 3).forEach(cluster::kill);
            print("all nodes killed after " + added + " adds, all ready", timed(cluster::start));
            cluster.client().request("recover");
            cluster.run(STEADY, KILL_PERIOD_MILLIS);
            for (int i = 0; i < kills; i++) {
                int leader = cluster.leader();
                underLoad(cluster, "leader killed", () -> cluster.kill(leader));
            }
            for (int node = 0; node < 3; node++) {
                int next = node;
                underLoad(cluster, "rolling restart", () -> cluster.stop(next));
            }
        }
        return 0;
    }

    /** Stops a node and starts it again, while the client makes 1,000 calls a second. A failed call ends the run. */
    private static void underLoad(Deployment cluster, String name, Action stop)
            throws IOException, InterruptedException, ExecutionException {
        FutureTask<Window> load = new FutureTask<>(() -> cluster.run(STEADY, KILL_PERIOD_MILLIS));
        new Thread(load, "load").start();
        Thread.sleep(500);
        stop.run();
        Thread.sleep(1_000); // as a supervisor would wait
        print(name + ", node ready", timed(cluster::start));
        print(name + ", longest call", Math.round(load.get().millisAt(100)));
    }

    private static long timed(Action action) throws IOException, InterruptedException {
        long began = System.nanoTime();
        action.run();
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }

    private static void print(String name, long millis) {
        System.out.printf("%-52s %6d ms%n", name, millis);
    }
}
