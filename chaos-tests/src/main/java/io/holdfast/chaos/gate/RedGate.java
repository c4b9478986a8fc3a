// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import io.holdfast.chaos.part.Parts;
import io.holdfast.chaos.report.RunResult;
import io.holdfast.chaos.run.ChaosRun;
import io.holdfast.chaos.run.RunPlan;
import io.holdfast.patches.SourcePatch;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Test of the suite itself: a bug in the nodes or the client, and a run in which a rule must detect it.
 *
 * @param name begins with {@code http-} if the run needs HTTP callers
 * @param rule the checker that must report a violation
 * @param fault the fault that exposes the bug; empty if it needs none
 */
public record RedGate(String name, String rule, String workload, String fault, List<SourcePatch> patches) {

    /** Time after which a gate begins no further fault. A run ends earlier when its rule is violated. */
    private static final Duration LIMIT = Duration.ofSeconds(60);

    RedGate(String name, String rule, String workload, String fault, SourcePatch... patches) {
        this(name, rule, workload, fault, List.of(patches));
    }

    /** Returns all gates. */
    public static List<RedGate> all() {
        return Parts.instances(Gates.class).stream()
                .flatMap(group -> group.gates().stream())
                .toList();
    }

    /** Returns the gate with that name. */
    public static Optional<RedGate> named(String name) {
        return all().stream().filter(gate -> gate.name.equals(name)).findFirst();
    }

    RunPlan plan(long seed) {
        Duration duration = switch (rule) {
            case "queue-loss" -> Duration.ofSeconds(10); // only the audit at the end of a run can find lost items
            case "model" -> LIMIT.multipliedBy(2); // a worker must reach the one script that shows the bug
            case "mixed" -> LIMIT.multipliedBy(4); // some combinations occur once in several hundred actions
            default -> LIMIT;
        };
        return new RunPlan(
                        List.of(workload),
                        fault.isEmpty() ? List.of() : List.of(fault),
                        seed,
                        3,
                        1,
                        Optional.of(duration),
                        Optional.empty())
                .withHttp(name.startsWith("http-"));
    }

    /** Runs with the bug. The gate has passed if the violated rules of the result include its rule. */
    public RunResult run(long seed, Path reports, PrintStream out) throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("holdfast-gate-");
        try {
            String command = "bin/holdfast chaos redgate " + name + " --seed " + seed;
            return new ChaosRun(plan(seed), reports.resolve(name), out)
                    .with(new ChaosRun.PlantedBug(SourcePatch.compile(patches, folder), rule, command))
                    .run();
        } finally {
            FileTrees.delete(folder);
        }
    }
}
