// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Operation;
import io.holdfast.cli.node.NodeLaunch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Compares asynchronous puts to a small and a large dict. Both clusters run at the same time, so a change of the
 * machine's speed affects them equally. They may get unequal shares of it, so their processor times are compared too.
 */
@Command(
        name = "keys",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Fills two clusters with different numbers of keys, and compares their asynchronous puts at the"
                + " same time. Needs Linux.")
public final class KeysCommand implements Callable<Integer> {
    private static final int MAX_KEYS = 1_000_000_000;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--small", paramLabel = "N", description = "The keys of the first cluster.")
    private int smallKeys = Operation.RANDOM_KEYS;

    @Option(names = "--large", paramLabel = "N", description = "The keys of the second cluster.")
    private int largeKeys = 10 * Operation.RANDOM_KEYS;

    @Option(names = "--window", paramLabel = "TIME", defaultValue = "60s", description = "The length of a window.")
    private Duration window = Duration.ZERO;

    @Option(names = "--warmups", paramLabel = "N", description = "The windows before those of the total.")
    private int warmups = 3;

    @Option(names = "--windows", paramLabel = "N", description = "The windows of the total.")
    private int windows = 10;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        if (smallKeys < 1 || largeKeys < smallKeys || largeKeys > MAX_KEYS) {
            throw wrong("Use 1 to " + MAX_KEYS + " keys, and at least as many for --large as for --small.");
        }
        if (warmups < 0 || windows < 1 || window.toSeconds() < 1 || window.toSeconds() > 300) {
            throw wrong("Use --warmups from 0, and at least 1 window of 1s to 300s.");
        }
        Path folder = Layout.newResults("keys");
        NodeLaunch.prepareFully(System.err::println);
        try (Deployment large = new Deployment(Product.HOLDFAST, folder.resolve("large"))) {
            fill(large, largeKeys);
            try (Deployment small = new Deployment(Product.HOLDFAST, folder.resolve("small"))) {
                fill(small, smallKeys);
                measure(small, large);
            }
        }
        System.out.println("Logs: " + folder.toAbsolutePath());
        return 0;
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private static void fill(Deployment cluster, int keys) throws IOException, InterruptedException {
        System.err.println("filling " + keys + " keys");
        cluster.start();
        cluster.fill(keys);
    }

    private void measure(Deployment small, Deployment large)
            throws IOException, InterruptedException, ExecutionException {
        List<List<Sample>> measured = new ArrayList<>();
        for (int i = -warmups; i < windows; i++) {
            List<Sample> pair = Deployment.together(List.of(small, large), cluster -> {
                int keys = cluster == small ? smallKeys : largeKeys;
                return () -> cluster.measure("async " + keys + " " + window.toMillis());
            });
            System.out.println((i < 0 ? "warm-up: " : "window: ") + describe(List.of(pair)));
            if (i >= 0) {
                measured.add(pair);
            }
        }
        System.out.println("total: " + describe(measured));
        System.out.println("largest nodes: " + small.peakMebibytes() + " and " + large.peakMebibytes() + " MiB");
    }

    /** Compares the sums over pairs of a small and a large sample. Medians would hide rare compactions. */
    static String describe(List<List<Sample>> pairs) {
        Total small = Total.of(pairs, 0);
        Total large = Total.of(pairs, 1);
        return String.format(
                Locale.ROOT,
                "%,.0f and %,.0f /s, ratio %.2f; %,.0f and %,.0f for each second of processor time, ratio %.2f",
                small.rate,
                large.rate,
                large.rate / small.rate,
                small.processorRate,
                large.processorRate,
                large.processorRate / small.processorRate);
    }

    /** Calls for each second, and for each second of processor time of the nodes and the client. */
    private record Total(double rate, double processorRate) {
        static Total of(List<List<Sample>> pairs, int cluster) {
            double calls = 0;
            double nanos = 0;
            double micros = 0;
            for (List<Sample> pair : pairs) {
                Sample sample = pair.get(cluster);
                calls += (double) sample.window().latencies().getTotalCount();
                nanos += (double) sample.window().nanos();
                micros += sample.processorMicros();
            }
            return new Total(1e9 * calls / nanos, 1e6 * calls / micros);
        }
    }
}
