// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import io.holdfast.bench.driver.Callers;
import io.holdfast.bench.driver.Driver;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Sends very many commands to a fixed set of objects. Memory and disk use must become stable. */
@Command(
        name = "soak",
        description = {
            "Sends very many commands (additions, puts, acquires and releases in turn) to a fixed " + "set of objects.",
            "Prints a row for each node after each interval: its heap, resident memory, log, "
                    + "store and snapshot. The heap includes garbage. The resident memory is known only for "
                    + "nodes on this machine."
        },
        mixinStandardHelpOptions = true)
final class SoakCommand implements Callable<Integer> {
    private static final long WINDOW_MILLIS = 500;

    @Mixin
    private Target target = new Target();

    @Option(
            names = "--commands",
            paramLabel = "N",
            defaultValue = "10000000",
            description = "Least number of commands. Default: 10 million.")
    private long commands;

    @Option(
            names = "--every",
            paramLabel = "N",
            defaultValue = "500000",
            description = "Number of commands between two reports. Default: 500,000.")
    private long every = 1;

    @Option(
            names = "--callers",
            paramLabel = "N",
            defaultValue = "256",
            description = "Number of blocking callers. Default: ${DEFAULT-VALUE}.")
    private int callers;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        target.requirePositive("--callers", callers);
        target.requirePositive("--every", every);
        Callers threads = new Callers();
        try (NodeGauges gauges = new NodeGauges(target.addresses());
                Target.Clients clients = target.connect()) {
            List<Driver.Call> calls = clients.open(callers, Workload::singleCommands);
            long began = System.nanoTime();
            for (long done = 0; done < commands; ) {
                long before = done;
                long from = System.nanoTime();
                do {
                    done += threads.run(calls, false, WINDOW_MILLIS, 0)
                            .latencies()
                            .getTotalCount();
                } while (done < commands && done / every == before / every);
                long now = System.nanoTime();
                target.print(
                        "%,d commands after %.1f s, %,.0f a second",
                        done, (now - began) / 1e9, (done - before) * 1e9 / (now - from));
                for (NodeGauges.Reading node : gauges.read()) {
                    target.print("  %s", node);
                }
            }
        }
        return 0;
    }
}
