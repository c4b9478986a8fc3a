// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.heap.load.Catalogue;
import io.holdfast.chaos.heap.load.Manner;
import io.holdfast.protocol.v1.CollectGarbageRequest;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.remote.CommandFailedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hundreds of clients use every operation of every kind of object on three nodes with small heaps. The seed selects
 * clients that are killed while they own and wait for many objects, or frozen for longer than their TTL. Other clients
 * do not read their results, or call without a limit. Bystanders must not be affected. In the end all nodes are killed,
 * and apply their logs again with the same heap.
 */
public final class HeapRun {
    private static final Duration GC_PATIENCE = Duration.ofMinutes(2);
    /** Maximum share of the heap in use after collections, so that there is space for the next burst. */
    private static final double MOST_HEAP = 0.85;

    /** Time by which the load may continue after its duration, so that a slow machine completes its work too. */
    private static final Duration OVERTIME = Duration.ofMinutes(5);

    private final long seed;
    private final Duration duration;
    private final HeapLoad load;
    private final String heap;
    private final Random random;
    private final List<String> violations = new ArrayList<>();
    private @Nullable Bug bug;
    private int collections;
    private long replayMillis;
    private String hash = "";

    /** Classes that break a bound, and the violation that this must cause. */
    private record Bug(Path classes, Pattern violation) {}

    /**
     * Creates a run.
     *
     * @param duration the time of the load, without that of starting and judging. The load continues for up to five
     *     further minutes while a manner has not completed its work once, or a bug has not shown.
     * @param heap the heap of every node, as for {@code -Xmx}
     */
    public HeapRun(long seed, Duration duration, HeapLoad load, String heap) {
        this.seed = seed;
        this.duration = duration;
        this.load = load;
        this.heap = heap;
        this.random = new Random(seed);
    }

    /**
     * Puts a bug into the nodes. The run ends with the first violation in which the pattern is found, and keeps no
     * data.
     *
     * @param classes a folder with classes that the nodes load instead of their own
     */
    public HeapRun withBug(Path classes, Pattern violation) {
        bug = new Bug(classes, violation);
        return this;
    }

    /** Runs it on a cluster of its own, and prints a report; returns the violations. */
    public List<String> run() {
        ClusterPlan plan = ClusterPlan.of(3).withJvmOptions("-Xmx" + heap, "-XX:+ExitOnOutOfMemoryError");
        if (bug != null) {
            plan = plan.withClasses(bug.classes());
        }
        try (ProcessCluster cluster = ProcessCluster.start(plan)) {
            cluster.keepFolder(true); // shows why a run failed
            try (Monitor monitor = new Monitor(cluster.config(), cluster.leader())) {
                Fleet fleet = new Fleet(cluster, random);
                long millis = load(cluster, fleet, monitor);
                judge(cluster, fleet, monitor);
                monitor.stop();
                fleet.close();
                if (cluster.endedByThemselves().isEmpty() && bug == null) {
                    restart(cluster);
                }
                new HeapReport(seed, millis, fleet, monitor, collections, replayMillis, hash).print();
            }
            boolean isUnexplained = !violations.isEmpty() && bug == null;
            cluster.keepFolder(isUnexplained);
            if (isUnexplained) {
                violations.add("data and logs in " + cluster.folder());
            }
        }
        return violations;
    }

    /**
     * Runs the load and the faults until the time is over, a node has ended or the bug has shown; returns its time in
     * milliseconds.
     */
    private long load(ProcessCluster cluster, Fleet fleet, Monitor monitor) {
        monitor.start();
        long begun = System.nanoTime();
        try {
            fleet.start(load);
            long started = System.nanoTime();
            if (load.isMixed()) {
                fleet.freeze(Manner.STEADY);
                fleet.kill(Manner.HOARDING);
            }
            while (continues(Duration.ofNanos(System.nanoTime() - started), fleet)
                    && cluster.endedByThemselves().isEmpty()
                    && !hasShown(fleet, monitor)) {
                Await.pause(random.nextInt(5_000));
                if (load.isMixed()) { // clients of one manner alone go on until the end
                    fleet.fault();
                }
                if (random.nextInt(6) == 0) {
                    collect(cluster);
                }
                System.out.printf(
                        "%4d s: %d processes killed, %d frozen, longest time without an applied entry %d ms, heap after"
                                + " collections %d MiB%n",
                        TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun),
                        fleet.kills(),
                        fleet.freezes(),
                        monitor.longestGap().millis(),
                        monitor.mostHeap() >> 20);
            }
        } catch (ClusterFaultException | CommandFailedException e) {
            violations.add(e.getMessage());
        }
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
    }

    private boolean continues(Duration elapsed, Fleet fleet) {
        boolean isUnfinished = bug != null || !missingWork(fleet).isEmpty();
        return elapsed.compareTo(isUnfinished ? duration.plus(OVERTIME) : duration) < 0;
    }

    /** Returns the operations that the manners of the load need, and that have never taken effect. */
    private List<String> missingWork(Fleet fleet) {
        Map<String, Fleet.Count> operations = fleet.operations();
        return Stream.of(Manner.values())
                .filter(load::has)
                .map(Manner::needed)
                .filter(name ->
                        operations.getOrDefault(name, new Fleet.Count(0, 0)).done() == 0)
                .toList();
    }

    /** Returns whether there is a bug, and the run has found it. */
    private boolean hasShown(Fleet fleet, Monitor monitor) {
        Bug sought = bug;
        return sought != null
                && Stream.concat(fleet.violations().stream(), monitor.violations().stream())
                        .anyMatch(sought.violation().asPredicate());
    }

    private void collect(ProcessCluster cluster) {
        cluster.admin()
                .member(cluster.leader())
                .call(GC_PATIENCE, stub -> stub.collectGarbage(CollectGarbageRequest.getDefaultInstance()));
        collections++;
    }

    private void judge(ProcessCluster cluster, Fleet fleet, Monitor monitor) {
        violations.addAll(cluster.endedByThemselves());
        violations.addAll(monitor.violations());
        violations.addAll(fleet.violations());
        if (cluster.endedByThemselves().isEmpty()) {
            long most = cluster.nodes().stream()
                    .map(cluster::status)
                    .mapToLong(NodeStatus::getHeapMaxBytes)
                    .min()
                    .orElse(0);
            if (monitor.mostHeap() > most * MOST_HEAP) {
                violations.add("a node used " + (monitor.mostHeap() >> 20) + " MiB after collections, of a heap of "
                        + (most >> 20) + " MiB");
            }
        }
        requireFaults(fleet);
    }

    /** Checks that the run had its load and its faults, without which it shows nothing. */
    private void requireFaults(Fleet fleet) {
        Map<String, Fleet.Count> operations = fleet.operations();
        if (load.isMixed()) {
            List<String> never = Catalogue.names().stream()
                    .filter(name ->
                            operations.getOrDefault(name, new Fleet.Count(0, 0)).done() == 0)
                    .toList();
            if (!never.isEmpty()) {
                violations.add("operations that never took effect: " + never);
            }
            require(fleet.hoardersKilled() > 0, "no client was killed that owned much");
            require(fleet.freezes() > 0, "no client was frozen");
        }
        missingWork(fleet).forEach(name -> require(false, "there was no " + name));
    }

    private void require(boolean held, String otherwise) {
        if (!held) {
            violations.add("the fault was not injected: " + otherwise);
        }
    }

    /** Compares the hashes of all nodes, kills the nodes, and compares again after they have applied their logs. */
    private void restart(ProcessCluster cluster) {
        try {
            cluster.nodes().forEach(cluster::awaitCaughtUp);
            cluster.requireEqualHashes();
            cluster.kill9All();
            long begun = System.nanoTime();
            cluster.restartAll();
            cluster.awaitAllReady();
            replayMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
            cluster.nodes().forEach(cluster::awaitCaughtUp);
            hash = cluster.requireEqualHashes().toString();
        } catch (ClusterFaultException | CommandFailedException e) {
            violations.add(e.getMessage());
        }
    }
}
