// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.report;

import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RunKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Result of a run.
 *
 * @param folder the folder of the reports, the history and the logs
 * @param command the command that repeats the run
 * @param findings the findings of the rules that had anything to check, the worst first
 * @param remarks sentences about the run, such as the faults that it left out
 */
public record RunResult(Path folder, String command, History history, List<Findings> findings, List<String> remarks) {

    public RunResult {
        findings = findings.stream()
                .filter(Findings::isApplicable)
                .sorted(Comparator.comparing(Findings::verdict).reversed())
                .toList();
        remarks = List.copyOf(remarks);
    }

    /** Returns this result with the findings of a further rule. */
    public RunResult with(Findings more) {
        return new RunResult(
                folder,
                command,
                history,
                Stream.concat(findings.stream(), Stream.of(more)).toList(),
                remarks);
    }

    /** Returns the worst verdict of all rules. */
    public Verdict verdict() {
        return findings.stream().map(Findings::verdict).reduce(Verdict.VALID, Verdict::and);
    }

    /** Returns the names of the violated rules. */
    public List<String> violated() {
        return findings.stream()
                .filter(each -> each.verdict() == Verdict.VIOLATION)
                .map(each -> each.rule().name())
                .toList();
    }

    /** Returns the HTML page. */
    public Path report() {
        return folder.resolve("report.html");
    }

    /** Returns the main figures in one line. */
    public String figures() {
        List<Operation> calls = history.calls();
        return String.format(
                Locale.ROOT,
                "%,d calls in %d s, %,d of them with an unknown outcome. Faults: %d. Rules: "
                        + "%d; the slowest check took %,d ms.",
                calls.size(),
                TimeUnit.NANOSECONDS.toSeconds(history.end()),
                calls.stream().filter(Operation::isUnknown).count(),
                history.of(RunKeys.FAULT).size(),
                findings.size(),
                findings.stream().mapToLong(Findings::millis).max().orElse(0));
    }

    /** Returns the summary for the terminal. */
    @Override
    public String toString() {
        List<String> lines = new ArrayList<>();
        findings.forEach(
                each -> each.examples().forEach(example -> lines.add(each.rule().name() + ": " + example)));
        FaultGap.byFault(history)
                .forEach((fault, millis) -> lines.add(String.format(
                        Locale.ROOT,
                        "%-22s count %3d, gap median %,6d ms, max %,6d ms",
                        fault,
                        millis.size(),
                        millis.get(millis.size() / 2),
                        Collections.max(millis))));
        lines.add(figures());
        lines.addAll(remarks);
        lines.addAll(List.of("Verdict: " + verdict(), "Report:  " + report(), "Replay:  " + command));
        return String.join("\n", lines);
    }
}
