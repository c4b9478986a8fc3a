// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.heap.load.Manner;
import io.holdfast.chaos.history.HistoryRecord;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.part.Parts;
import io.holdfast.chaos.run.Scenario;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.chaos.workload.Script;
import io.holdfast.protocol.v1.CollectGarbageRequest;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.remote.CommandFailedException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Hundreds of clients use every operation of every kind of object on three nodes with small heaps. The seed selects
 * clients that are killed while they own and wait for many objects, or frozen for longer than their TTL. Other clients
 * do not read their results, or call without a limit. Bystanders must not be affected. In the end all nodes are killed,
 * and apply their logs again with the same heap.
 */
public final class HeapDriver implements Scenario.Driver {
    /** Maximum time of a hash of the state. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /** Maximum share of the heap in use after collections, so that there is space for the next burst. */
    private static final double MOST_HEAP = 0.85;

    /** Time by which the load may continue after its duration, so that a slow machine completes its work too. */
    private static final Duration OVERTIME = Duration.ofMinutes(5);

    private final Duration duration;
    private final HeapLoad load;
    private final Optional<Pattern> sought;
    private final List<String> violations = new ArrayList<>();

    /**
     * Creates the load of one run.
     *
     * @param duration the time of the load, without that of starting and judging. The load continues for up to five
     *     further minutes while a manner has not completed its work once, or a bug has not shown.
     * @param sought a pattern in the violation that a planted bug must cause, and that ends the run; empty without one
     */
    public HeapDriver(Duration duration, HeapLoad load, Optional<Pattern> sought) {
        this.duration = duration;
        this.load = load;
        this.sought = sought;
    }

    @Override
    public List<String> drive(Testbed bed, PrintStream out) {
        ProcessCluster cluster = bed.cluster();
        try (Monitor monitor = new Monitor(cluster.config(), cluster.leader())) {
            Fleet fleet = new Fleet(cluster, bed.random(), bed.recorder());
            GarbageCollections collections = new GarbageCollections(() -> collect(cluster));
            long millis = load(bed, fleet, monitor, collections, out);
            judge(cluster, fleet, monitor);
            violations.forEach(text -> bed.recorder().note(RunKeys.BOUND, "bound", text));
            monitor.stop();
            fleet.close();
            if (sought.isEmpty()) {
                collections.finish(OVERTIME).ifPresent(text -> bed.recorder().note(RunKeys.BOUND, "bound", text));
            }
            HeapReport report = new HeapReport(millis, fleet, monitor, collections.completed());
            report.printTables(out);
            List<String> figures = new ArrayList<>(report.figures());
            if (cluster.endedByThemselves().isEmpty() && sought.isEmpty()) {
                restart(bed).ifPresent(figures::add);
            }
            return figures;
        }
    }

    /**
     * Runs the load and the faults until the time is over, a node has ended or the bug has shown; returns its time in
     * milliseconds.
     */
    private long load(Testbed bed, Fleet fleet, Monitor monitor, GarbageCollections collections, PrintStream out) {
        ProcessCluster cluster = bed.cluster();
        Random random = bed.random();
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
                    collections.begin();
                }
                out.printf(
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
        boolean isUnfinished = sought.isPresent() || !missingWork(fleet).isEmpty();
        return elapsed.compareTo(isUnfinished ? duration.plus(OVERTIME) : duration) < 0;
    }

    /** Returns the operations and scripts that the load needs, and that no client has completed. */
    private List<String> missingWork(Fleet fleet) {
        Map<String, Fleet.Count> operations = fleet.operations();
        Stream<String> scripts =
                load.isMixed() ? Parts.instances(Script.class).stream().map(Script::name) : Stream.empty();
        return Stream.concat(Stream.of(Manner.values()).filter(load::has).map(Manner::needed), scripts)
                .filter(name ->
                        operations.getOrDefault(name, new Fleet.Count(0, 0)).done() == 0)
                .toList();
    }

    /** Returns whether there is a bug, and the run has found it. */
    private boolean hasShown(Fleet fleet, Monitor monitor) {
        return sought.isPresent()
                && Stream.concat(fleet.violations().stream(), monitor.violations().stream())
                        .anyMatch(sought.get().asPredicate());
    }

    private void collect(ProcessCluster cluster) {
        Duration limit = duration.plus(OVERTIME.multipliedBy(2)); // the load, and the wait after it
        cluster.admin()
                .member(cluster.leader())
                .call(limit, stub -> stub.collectGarbage(CollectGarbageRequest.getDefaultInstance()));
    }

    private void judge(ProcessCluster cluster, Fleet fleet, Monitor monitor) {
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
        if (load.isMixed()) {
            require(fleet.hoardersKilled() > 0, "no client was killed that owned much");
            require(fleet.freezes() > 0, "no client was frozen");
        }
        missingWork(fleet).forEach(name -> violations.add("no client has completed " + name));
    }

    private void require(boolean held, String otherwise) {
        if (!held) {
            violations.add("the fault was not injected: " + otherwise);
        }
    }

    /** Records the hashes, kills all nodes, and records the hashes again. Returns the time of the restart in words. */
    private static Optional<String> restart(Testbed bed) {
        try {
            recordHashes(bed);
            HistoryRecord fault = bed.recorder().invoke(RunKeys.FAULT, "kill-all", List.of(0L));
            bed.nodes().kill(bed.nodes().all());
            long begun = System.nanoTime();
            bed.restore();
            bed.cluster().awaitAllReady();
            String text = "All nodes were killed, and ready again after "
                    + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun) + " ms.";
            bed.recorder().complete(fault, RecordType.OK, List.of(), text);
            recordHashes(bed);
            return Optional.of(text);
        } catch (ClusterFaultException | CommandFailedException e) {
            bed.recorder().note(RunKeys.STALL, "restart", String.valueOf(e.getMessage())); // keeps the other figures
            return Optional.empty();
        }
    }

    private static void recordHashes(Testbed bed) {
        bed.nodes().all().forEach(bed.cluster()::awaitCaughtUp);
        bed.nodes().recordHashes(PATIENCE);
    }
}
