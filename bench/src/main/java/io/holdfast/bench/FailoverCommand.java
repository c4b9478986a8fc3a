// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import io.holdfast.bench.driver.Callers;
import io.holdfast.bench.driver.Driver;
import io.holdfast.bench.driver.Window;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Times the failovers that an operator causes, in the same way as the outages of the comparison. */
@Command(
        name = "failover",
        description = {
            "Sends one write every 10 ms on a fixed schedule (an open loop), while you kill nodes.",
            "Every line on standard input is a mark: for each, it prints the time until a later put is acknowledged."
        },
        mixinStandardHelpOptions = true)
final class FailoverCommand implements Callable<Integer> {
    private static final int CALLERS = 16;

    private final Callers threads = new Callers();

    @Mixin
    private Target target = new Target();

    @Option(
            names = "--every",
            paramLabel = "TIME",
            defaultValue = "10ms",
            description = "Time between two writes. Default: ${DEFAULT-VALUE}.")
    private Duration every = Duration.ZERO;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "Duration. Default: ${DEFAULT-VALUE}.")
    private Duration time = Duration.ZERO;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        target.requirePositive("--every", every.toNanos());
        try (Target.Clients clients = target.connect()) {
            List<Driver.Call> adds = clients.open(CALLERS, Workload.ADDS::open);
            Driver.Call put = clients.open(1, Workload.DICT::open).get(0);
            inBackground(() -> new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                    .lines()
                    .forEach(mark -> inBackground(() -> time(mark, put))));
            Window window = threads.run(adds, false, time.toMillis(), 1e9 / every.toNanos());
            target.print(
                    "%d writes, each applied once; the longest took %.0f ms from its scheduled time",
                    window.latencies().getTotalCount(), window.millisAt(100));
        }
        return 0;
    }

    private void time(String mark, Driver.Call put) throws IOException, InterruptedException {
        long began = System.nanoTime();
        threads.recover(put);
        target.print("Mark '%s': a later put is acknowledged after %.0f ms", mark, (System.nanoTime() - began) / 1e6);
    }

    private static void inBackground(Driver.Call task) {
        Runnable reporting = () -> {
            try {
                task.run();
            } catch (Exception e) {
                System.err.println("A mark is not timed: " + e);
            }
        };
        new Thread(reporting, "marks").start();
    }
}
