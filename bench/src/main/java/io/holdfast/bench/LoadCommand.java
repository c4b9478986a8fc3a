// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import io.holdfast.bench.driver.Callers;
import io.holdfast.bench.driver.Driver;
import io.holdfast.bench.driver.Window;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures operations per second and their latencies with increasing numbers of callers. */
@Command(mixinStandardHelpOptions = true)
final class LoadCommand implements Callable<Integer> {
    /** Time before each row that is not measured. */
    private static final long SETTLING_MILLIS = 1_000;

    private final Workload workload;

    @Mixin
    private Target target = new Target();

    @Option(
            names = "--callers",
            paramLabel = "N,…",
            split = ",",
            defaultValue = "1,16,64,256",
            description = "Numbers of blocking callers, with one row for each; rounded up to whole pairs or barriers. "
                    + "Default: ${DEFAULT-VALUE}.")
    private int[] callers = {};

    @Option(
            names = "--warmup",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "Duration of the warm-up with the most callers, before the first row. JVMs need a "
                    + "minute. Default: ${DEFAULT-VALUE}.")
    private Duration warmup = Duration.ZERO;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            defaultValue = "20s",
            description = "Duration of each row. Default: ${DEFAULT-VALUE}.")
    private Duration time = Duration.ZERO;

    LoadCommand(Workload workload) {
        this.workload = workload;
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        Arrays.stream(callers).forEach(count -> target.requirePositive("--callers", count));
        int[] counts = Arrays.stream(callers)
                .map(count -> (count + workload.group - 1) / workload.group * workload.group)
                .toArray();
        boolean inRounds = workload.group > 1;
        Callers threads = new Callers();
        try (Target.Clients clients = target.connect()) {
            List<Driver.Call> calls = clients.open(Arrays.stream(counts).max().orElse(1), workload::open);
            System.out.println("Warming up for " + warmup.toSeconds() + " s with " + calls.size() + " callers.");
            threads.run(calls, inRounds, warmup.toMillis(), 0);
            System.out.println("Closed loop: a caller waits for the result before it sends the next request.");
            target.print("operation   callers  clients      ops/s    p50 ms    p99 ms  p99.9 ms    max ms");
            for (int count : counts) {
                threads.run(calls.subList(0, count), inRounds, SETTLING_MILLIS, 0);
                Window row = threads.run(calls.subList(0, count), inRounds, time.toMillis(), 0);
                target.print(
                        "%-10s %8d %8d %10.0f %9.3f %9.3f %9.3f %9.3f",
                        workload,
                        count,
                        target.clients(),
                        row.rate(),
                        row.millisAt(50),
                        row.millisAt(99),
                        row.millisAt(99.9),
                        row.millisAt(100));
            }
        }
        return 0;
    }
}
