// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Counters of Linux. Times are in ticks of 10 ms.
 *
 * @param own the processor time of each process of the product; the client is the last
 * @param others the processor time of all other programs, including the time that a hypervisor has taken
 * @param all the time of all processors, busy or idle
 * @param segments the TCP segments with data, of the whole machine
 * @param flushes the flush requests to all disks
 * @param residentMebibytes the largest resident memory of a node
 */
record Usage(List<Long> own, long others, long all, long segments, long flushes, long residentMebibytes) {
    static final double TICK_MICROS = 10_000;

    static Usage read(List<Long> processes) throws IOException {
        long[] cpu = Stream.of(table("stat").get(0))
                .skip(1)
                .limit(8)
                .mapToLong(Long::parseLong)
                .toArray();
        long all = LongStream.of(cpu).sum();
        List<Long> own = processes.stream().map(Usage::ticks).toList();
        // The threads of the kernel write and sync for the product. They are the children of process 2.
        long kernel = ProcessHandle.of(2).stream()
                .filter(root -> root.parent().isEmpty())
                .flatMap(ProcessHandle::children)
                .mapToLong(thread -> ticks(thread.pid()))
                .sum();
        long others = all
                - cpu[3]
                - cpu[4]
                - kernel
                - own.stream().mapToLong(Long::longValue).sum();
        long resident = 0;
        for (long node : processes.subList(0, processes.size() - 1)) {
            resident = Math.max(resident, mebibytes(node, "VmRSS:"));
        }
        return new Usage(own, others, all, readSegments(), readFlushes(), resident);
    }

    /** Returns the largest resident memory that a process has had since its start. */
    static long peakMebibytes(long process) throws IOException {
        return mebibytes(process, "VmHWM:");
    }

    private static long mebibytes(long process, String field) throws IOException {
        return table(process + "/status").stream()
                        .filter(row -> row[0].equals(field))
                        .mapToLong(row -> Long.parseLong(row[1]))
                        .sum()
                / 1024;
    }

    private static long ticks(long process) {
        return ProcessHandle.of(process)
                        .flatMap(found -> found.info().totalCpuDuration())
                        .orElse(Duration.ZERO)
                        .toMillis()
                / 10;
    }

    private static long readSegments() throws IOException {
        List<String[]> tcp = table("net/netstat");
        return Long.parseLong(tcp.get(1)[List.of(tcp.get(0)).indexOf("TCPOrigDataSent")]);
    }

    private static long readFlushes() throws IOException {
        return table("diskstats").stream()
                .filter(disk -> disk.length > 18)
                .mapToLong(disk -> Long.parseLong(disk[18]))
                .sum();
    }

    private static List<String[]> table(String file) throws IOException {
        return Files.readAllLines(Path.of("/proc", file)).stream()
                .map(line -> line.strip().split("\\s+"))
                .toList();
    }

    Usage since(Usage before) {
        return new Usage(
                IntStream.range(0, own.size())
                        .mapToObj(i -> own.get(i) - before.own.get(i))
                        .toList(),
                Math.max(0, others - before.others),
                all - before.all,
                segments - before.segments,
                flushes - before.flushes,
                residentMebibytes);
    }

    /** Returns the share of all processors that other programs have used, from 0 to 1. */
    double othersShare() {
        return (double) others / Math.max(1, all);
    }

    /** Returns the share of a core that each process has used in that time, in percent. */
    String percentages(long millis) {
        return own.stream()
                .map(ticks -> String.format(Locale.ROOT, "%.1f", ticks * TICK_MICROS / millis / 10))
                .collect(Collectors.joining(", "));
    }
}
