// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.run;

import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.part.Part;
import io.holdfast.chaos.report.RunResult;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Repeats a scenario with each of its planted bugs. */
final class Controls implements Part {

    @Override
    public String description() {
        return "The scenario detects each bug that it plants in the nodes.";
    }

    /** Returns findings that are unknown if a run has missed its bug. The reports are below the folder. */
    static Findings run(Scenario scenario, Path folder, PrintStream out) throws IOException, InterruptedException {
        Findings findings = new Findings(new Controls());
        for (Scenario.Control control : scenario.controls()) {
            out.println("Control: with the bug " + control.name() + ".");
            Path reports = Files.createDirectories(folder.resolve(control.name()));
            ChaosRun.PlantedBug bug = new ChaosRun.PlantedBug(
                    control.compile(reports), control.rule(), scenario.command().orElseThrow());
            RunResult result = new ChaosRun(scenario, reports, out).with(bug).run();
            if (result.violated().contains(control.rule())) {
                out.println("Detected by " + control.rule() + ".");
                findings.passed(1);
            } else {
                findings.unknown(
                        "The run has missed the bug " + control.name() + ". Use more faults. See " + result.report());
            }
        }
        return findings;
    }
}
