// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Options and order of the loads of ordinary use. Each load gets a new cluster, and one cluster runs at a time. */
final class OrdinaryUse {
    private static final Set<Product> SUPPORTED =
            EnumSet.of(Product.HOLDFAST, Product.BEFORE, Product.ZOOKEEPER, Product.ETCD);

    enum Kind {
        STEADY,
        NAMES,
        KEYS,
        QUEUE,
        ASYNC,
        CLI;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(
            names = "--loads",
            split = ",",
            paramLabel = "NAME",
            description = {
                "steady: one client at a low rate.",
                "names: many clients lock new names.",
                "keys: they put to random keys.",
                "queue: they share one queue.",
                "async: one client keeps 1,000 puts of 64 bytes in flight.",
                "cli: one call of the command line."
            })
    private Set<Kind> loads = EnumSet.allOf(Kind.class);

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "Any of holdfast, before, zookeeper and etcd.")
    private Set<Product> systems = EnumSet.of(Product.HOLDFAST, Product.ZOOKEEPER, Product.ETCD);

    @Option(names = "--clients", paramLabel = "N", description = "The number of clients, each with one caller.")
    private int clients = 64;

    @Option(
            names = "--time",
            paramLabel = "SECONDS",
            description = "The duration of a load, in four windows. steady is measured from 1/2 to 9/8 of it.")
    private int seconds = 40;

    @Option(
            names = "--curve",
            paramLabel = "SECONDS",
            description = "The duration of keys, if it is above --time. The last three windows give the warm rate.")
    private int curveSeconds = 180;

    @Option(names = "--idle", paramLabel = "SECONDS", description = "The time from the start of a cluster to its load.")
    private int idleSeconds;

    @Option(
            names = "--preload",
            paramLabel = "SECONDS",
            description =
                    "The duration of puts and locks of four callers, before each load. --curve warms keys itself.")
    private int preloadSeconds;

    @Option(names = "--keys", paramLabel = "N", description = "The number of keys of async.")
    private int keys = Operation.RANDOM_KEYS;

    @Option(names = "--fill", description = "Writes each key of async once before the measurement.")
    private boolean isFilled;

    void check(CommandLine command) {
        if (!SUPPORTED.containsAll(systems)) {
            throw new ParameterException(command, "--systems is " + systems + "; use any of " + SUPPORTED + ".");
        }
        if (keys < 1 || keys > 1_000_000_000 || idleSeconds < 0 || preloadSeconds < 0 || preloadSeconds > 600) {
            throw new ParameterException(
                    command, "Use 1 to 1000000000 keys, an idle time from 0, and a preload of 0 to 600 s.");
        }
        if (clients < 1
                || clients > 1_000
                || seconds < 1
                || seconds > 1_800
                || curveSeconds < 0
                || curveSeconds > 3_600) {
            throw new ParameterException(
                    command, "Use 1 to 1000 clients, a time of 1 to 1800 s, and a curve of 0 to 3600 s.");
        }
    }

    /** Returns false if a system has failed. The systems take turns, so that the figures of a row are close in time. */
    boolean measure(Path folder, Report report, boolean isProfiled, boolean isQuick) throws InterruptedException {
        if (isQuick) {
            seconds = 1;
            curveSeconds = 0;
        }
        systems.forEach(system -> system.missing().ifPresent(why -> report.note(system + " is left out: " + why)));
        List<Product> present =
                systems.stream().filter(system -> system.missing().isEmpty()).toList();
        Figures figures = new Figures(present);
        Figures curve = new Figures(present);
        boolean isComplete = true;
        for (Kind load : loads) {
            for (Product system : present) {
                System.err.println(system + ", " + load + ": starting");
                try (Deployment cluster = new Deployment(system, folder.resolve(load.toString()))) {
                    run(load, new ColdRun(cluster, report, figures, isProfiled && system == Product.HOLDFAST), curve);
                } catch (IOException e) {
                    report.note("The load " + load + " has failed for " + system + ": " + e.getMessage());
                    isComplete = false;
                }
            }
        }
        report.addTable("Puts to random keys over time", curve.rows());
        report.addTable(isProfiled ? "Ordinary use; the profiler slows Holdfast down" : "Ordinary use", figures.rows());
        return isComplete;
    }

    private void run(Kind load, ColdRun run, Figures curve) throws IOException, InterruptedException {
        long millis = seconds * 1_000L;
        if (load != Kind.CLI) {
            run.prepare(idleSeconds * 1_000L, preloadSeconds * 1_000L);
        }
        switch (load) {
            case STEADY -> run.steady(millis / 2, millis * 9 / 8);
            case NAMES -> run.apart("lock pairs on new names", new Load(Operation.KEYED, clients, 0), millis, 0);
            case KEYS ->
                run.apart("puts to random keys", new Load(Operation.RANDOM, clients, 0), millis, curveSeconds * 1_000L)
                        .forEach((period, window) -> curve.add(period, run.cluster().product, window));
            case QUEUE -> run.apart("pairs on one queue", new Load(Operation.QUEUE, clients, 0), millis, 0);
            case ASYNC -> run.async(keys, isFilled, millis);
            case CLI -> run.commandLine();
        }
    }
}
