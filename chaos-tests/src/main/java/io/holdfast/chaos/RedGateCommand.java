// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos;

import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.gate.RedGate;
import io.holdfast.chaos.report.RunResult;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Command {@code chaos redgate}. */
@Command(
        name = "redgate",
        description = "Plants a bug in the nodes or the client, and passes only if the expected rule detects it.",
        mixinStandardHelpOptions = true)
final class RedGateCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "NAME", description = "Gates, as `chaos --list` shows them. Default: all.")
    private List<String> names = new ArrayList<>();

    @Mixin
    private CommonOptions common = new CommonOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<RedGate> gates =
                names.isEmpty() ? RedGate.all() : names.stream().map(this::gate).toList();
        PrintStream details = gates.size() == 1
                ? System.out
                : new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        Verdict worst = Verdict.VALID;
        for (RedGate gate : gates) {
            worst = worst.and(run(gate, details));
        }
        return worst.exitCode();
    }

    private Verdict run(RedGate gate, PrintStream details) throws IOException, InterruptedException {
        long began = System.nanoTime();
        RunResult result = gate.run(common.seed, common.reports, details);
        details.println(result);
        boolean isDetected = result.violated().contains(gate.rule());
        System.out.printf(
                "%-28s %s by %s in %d s%n",
                gate.name(),
                isDetected ? "detected" : "NOT DETECTED",
                gate.rule(),
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began));
        if (isDetected) {
            return Verdict.VALID;
        }
        result.remarks().forEach(remark -> System.out.println("    " + remark));
        System.out.println("    Report: " + result.report());
        return result.verdict() == Verdict.UNKNOWN ? Verdict.UNKNOWN : Verdict.VIOLATION;
    }

    private RedGate gate(String name) {
        return RedGate.named(name)
                .orElseThrow(() -> new ParameterException(
                        spec.commandLine(), "There is no gate '" + name + "'. `chaos --list` shows the gates."));
    }
}
