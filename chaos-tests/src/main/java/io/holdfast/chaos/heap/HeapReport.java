// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The figures of a run. */
record HeapReport(long millis, Fleet fleet, Monitor monitor, int collections) {

    List<String> figures() {
        long done = fleet.operations().values().stream()
                .mapToLong(Fleet.Count::done)
                .sum();
        List<Long> times = fleet.bystanderTimes();
        return List.of(
                String.format(
                        Locale.ROOT,
                        "Load: %,d operations in %d s, %,d a second. Client processes: %d killed, %d frozen.",
                        done,
                        millis / 1000,
                        done * 1000 / Math.max(1, millis),
                        fleet.kills(),
                        fleet.freezes()),
                String.format(
                        Locale.ROOT,
                        "Bystanders: %,d operations, p50 %.1f ms, p99 %.1f ms, longest %.1f ms.",
                        times.get(0),
                        times.get(1) / 1e3,
                        times.get(2) / 1e3,
                        times.get(3) / 1e3),
                "Longest time without an applied entry: " + monitor.longestGap().millis() + " ms.",
                "Store on disk: at most " + (monitor.mostStoreBytes() >> 20) + " MiB. Heap after collections: at most "
                        + (monitor.mostHeap() >> 20) + " MiB. Collections of unreferenced objects: " + collections
                        + ".");
    }

    /** Prints the counts of the operations, and the heaps over time. */
    void printTables(PrintStream out) {
        out.println("operation                            done   refused");
        fleet.operations()
                .forEach((name, count) -> out.printf("%-30s %10d %9d%n", name, count.done(), count.refused()));
        Map<String, List<Long>> rows = monitor.heapRows();
        out.println("time   heap after collections, MiB: " + String.join(", ", rows.keySet()));
        for (int i = 0; i < 10; i++) {
            int row = i;
            out.printf(
                    "%3d %%  %s%n",
                    row * 10,
                    rows.values().stream()
                            .map(parts -> parts.isEmpty() ? "-" : Long.toString(parts.get(row) >> 20))
                            .toList());
        }
    }
}
