// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.run;

import io.holdfast.chaos.checker.Checker;
import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.fault.Fault;
import io.holdfast.chaos.history.History;
import io.holdfast.chaos.part.Parts;
import io.holdfast.chaos.testbed.Testbed;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Everything that defines a run.
 *
 * @param plan the workloads, the faults and the length
 * @param command the command that repeats a named scenario; empty if the plan says everything
 * @param cluster the settings of the nodes
 * @param faults faults beside those of the plan, which have no state
 * @param rules rules beside those of every run. The run injects further faults while one of them is undecided.
 * @param controls bugs that the scenario must detect, each in a further run
 * @param driver clients and faults instead of those of the plan
 */
public record Scenario(
        RunPlan plan,
        Optional<String> command,
        UnaryOperator<ClusterPlan> cluster,
        List<Fault> faults,
        List<Checker> rules,
        List<Control> controls,
        Optional<Driver> driver) {

    /** Bug in the nodes. A scenario that misses it proves nothing. */
    public interface Control {
        String name();

        /** Returns the rule that must detect the bug. */
        String rule();

        /** Compiles the bug in a folder, and returns the folder of its classes. */
        Path compile(Path folder) throws IOException;
    }

    /** Load that has its own client processes, and injects its own faults. */
    public interface Driver {
        /** Runs the load, and records its faults and violations. Returns figures for the report. */
        List<String> drive(Testbed bed, PrintStream out);
    }

    /** Returns the scenario that consists of a plan. Its nodes take snapshots often. */
    public static Scenario of(RunPlan plan) {
        return new Scenario(
                plan,
                Optional.empty(),
                nodes -> nodes.shortLived().withSettings("snapshots: {log-entries: 3000}\n"),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    /** Returns the names of all faults. */
    List<String> faultNames() {
        return Stream.concat(plan.faults().stream(), faults.stream().map(Fault::name))
                .toList();
    }

    /** Returns a fault for one injection. */
    Fault fault(String name) {
        return faults.stream()
                .filter(fault -> fault.name().equals(name))
                .findFirst()
                .orElseGet(() -> Parts.named(Fault.class, name));
    }

    /** Returns the findings of the scenario's own rules. */
    List<Findings> check(History history) {
        return rules.stream().map(rule -> Findings.of(rule, history)).toList();
    }
}
