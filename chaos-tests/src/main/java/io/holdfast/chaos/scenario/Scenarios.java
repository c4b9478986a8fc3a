// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scenario;

import io.holdfast.chaos.checker.Bounds;
import io.holdfast.chaos.checker.HolderChecker;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.heap.HeapDriver;
import io.holdfast.chaos.run.RunPlan;
import io.holdfast.chaos.run.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Scenarios that have a command of their own. */
public final class Scenarios {

    private Scenarios() {}

    /** Returns power losses of all nodes under a heavy load of writes, and as many damaged logs. */
    public static Scenario power(long seed, int losses) {
        List<String> faults = new ArrayList<>(List.of("power-loss-all", "edited-log"));
        if (losses > 1) {
            faults.add("kill-all"); // the next processes must sync the data that the killed ones had not synced
        }
        return new Scenario(
                plan(seed, losses, List.of("bulk", "counter", "dict", "lock"), faults),
                command("power --losses " + losses, seed),
                nodes -> nodes.shortLived().withSettings("snapshots: {log-bytes: 16MiB, apply-time: 24h}\n"),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    /**
     * Returns pauses of all nodes, in each of which the holder of a lock loses its session.
     *
     * @param ttl the TTL of that session
     * @param pause the minimum duration of a pause
     * @param limit the time after a pause within which the client must hold its lock again
     */
    public static Scenario pauses(long seed, int tries, Duration ttl, Duration pause, Duration limit) {
        return new Scenario(
                plan(seed, tries, List.of("counter"), List.of()),
                command("pauses --tries " + tries + " --seconds " + pause.toSeconds(), seed),
                ClusterPlan::shortLived,
                List.of(new OutlastSessionFault(ttl, pause, limit)),
                List.of(),
                List.of(),
                Optional.empty());
    }

    /** Returns reads from deposed leaders. It has no workload, because the old leader must receive no other request. */
    public static Scenario stale(long seed, int tries, List<RoundBug> controls) {
        return new Scenario(
                plan(seed, (tries - 1) / DeposedReadFault.TRIES + 1, List.of(), List.of()),
                command("stale --tries " + tries, seed),
                // The followers elect a successor after 500 ms. The old leader detects the fault after 800 ms or more.
                nodes -> nodes.shortLived().withSettings("raft: {election-min: 200ms, election-max: 800ms}\n"),
                List.of(new DeposedReadFault()),
                List.of(),
                List.copyOf(controls),
                Optional.empty());
    }

    /** Returns tries for locks and permits while leaders are suspended. Its control is a workload of the same run. */
    public static Scenario tries(long seed, int freezes) {
        return new Scenario(
                plan(seed, freezes, List.of("try-lock", "try-rlock", "try-semaphore", "try-impatient"), List.of()),
                command("tries --freezes " + freezes, seed),
                ClusterPlan::shortLived,
                List.of(new FreezeLeaderFault()),
                List.of(new HolderChecker.Control()),
                List.of(),
                Optional.empty());
    }

    /**
     * Returns a large load on nodes with small heaps.
     *
     * @param xmx the heap of every node, as for {@code -Xmx}
     * @param options the options of the command that select the load
     */
    public static Scenario heap(long seed, HeapDriver load, String xmx, String options) {
        return new Scenario(
                plan(seed, 1, List.of(), List.of()),
                command("heap " + options + " --xmx " + xmx, seed),
                nodes -> nodes.withJvmOptions("-Xmx" + xmx, "-XX:+ExitOnOutOfMemoryError", "-Xlog:gc:stdout:utctime"),
                List.of(),
                List.of(new Bounds()),
                List.of(),
                Optional.of(load));
    }

    private static RunPlan plan(long seed, int rounds, List<String> workloads, List<String> faults) {
        return new RunPlan(workloads, faults, seed, 3, rounds, Optional.empty(), Optional.empty());
    }

    private static Optional<String> command(String arguments, long seed) {
        return Optional.of("bin/holdfast chaos " + arguments + " --seed " + seed);
    }
}
