// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.entries;

import io.holdfast.bench.entries.KernelBed.Entries;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the time of the longest entry for each of the most expensive states and commands. */
@Command(
        name = "entries",
        description = "Measures the longest log entry of the most expensive commands, with the state "
                + "machine alone. No entry may occupy the applying thread for long.",
        mixinStandardHelpOptions = true)
public final class EntriesCommand implements Callable<Integer> {
    @Option(
            names = "--size",
            defaultValue = "100000",
            description = "Number of waiters, handles and so on in a case. Default: ${DEFAULT-VALUE}.")
    private int size;

    @Option(
            names = "--warmup",
            defaultValue = "3",
            description = "Seconds of warm-up for each case. Default: ${DEFAULT-VALUE}.")
    private int warmupSeconds;

    @Option(names = "--only", defaultValue = "", description = "Runs only cases whose names contain this text.")
    private String only = "";

    @Option(
            names = "--bound",
            defaultValue = "0",
            description = "Fail if an entry took more milliseconds; 0: only print. Default: ${DEFAULT-VALUE}.")
    private double boundMillis;

    @Override
    public Integer call() throws IOException {
        boolean kept = true;
        System.out.printf("%-44s %10s %12s %12s %12s%n", "case", "entries", "longest ms", "without GC", "total ms");
        for (EntryCase each : EntryCase.values()) {
            if (each.label().contains(only)) {
                warmUp(each);
                Entries entries = measure(each, size);
                System.out.printf(
                        Locale.ROOT,
                        "%-44s %10d %12.1f %12.1f %12.1f%n",
                        each.label(),
                        entries.timings().size(),
                        entries.longestMillis(),
                        entries.longestUnpausedMillis(),
                        entries.totalMillis());
                kept &= boundMillis == 0 || entries.longestMillis() <= boundMillis;
            }
        }
        return kept ? 0 : 1;
    }

    /** Runs the case with small sizes until the JVM has compiled its code. */
    private void warmUp(EntryCase each) throws IOException {
        long began = System.nanoTime();
        do {
            measure(each, Math.max(1_000, size / 20));
            measure(each, Math.max(1_000, size / 5));
        } while (System.nanoTime() - began < TimeUnit.SECONDS.toNanos(warmupSeconds));
    }

    private static Entries measure(EntryCase what, int size) throws IOException {
        Path folder = Files.createTempDirectory("holdfast-entries-");
        try (KernelBed bed = new KernelBed(folder.resolve("store"))) {
            return what.measure(bed, size);
        } finally {
            FileTrees.delete(folder);
        }
    }
}
