// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos;

import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.report.RunResult;
import io.holdfast.chaos.run.ChaosRun;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code chaos soak}. */
@Command(
        name = "soak",
        description = "Repeats a run with a new seed each time, until it is stopped. Keeps the "
                + "reports of runs that are not valid, and lists all runs in soak.log.",
        mixinStandardHelpOptions = true)
final class SoakCommand implements Callable<Integer> {

    @Mixin
    private RunOptions options = new RunOptions();

    @Mixin
    private CommonOptions common = new CommonOptions();

    @Option(names = "--runs", paramLabel = "N", description = "Stops after N runs, and at least one.")
    private long runs = Long.MAX_VALUE;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Verdict worst = Verdict.VALID;
        for (long run = 0; run < Math.max(1, runs); run++) {
            RunResult result = new ChaosRun(options.plan(common.seed + run), common.reports, System.out).run();
            String line = result.verdict() + "\t" + result.command() + "\t" + result.figures() + "\n";
            Files.writeString(
                    common.reports.resolve("soak.log"), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            worst = worst.and(result.verdict());
            System.out.println(result.verdict() == Verdict.VALID ? line : result);
            if (result.verdict() == Verdict.VALID) {
                FileTrees.delete(result.folder());
            }
        }
        return worst.exitCode();
    }
}
