// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the files of a history, also while processes write them.
 *
 * <p>The reader ignores all records after one instant. A worker records each invocation before the call, so the cause
 * of each remaining result remains too.
 */
public final class HistoryReader {

    private HistoryReader() {}

    /** Returns the history in a folder until an instant, by {@link System#nanoTime()}. */
    public static History read(Path folder, long until) throws IOException {
        Map<String, List<HistoryRecord>> processes = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                processes.put(file.getFileName().toString().replace(".tsv", ""), records(file, until));
            }
        }
        List<HistoryRecord> all =
                processes.values().stream().flatMap(List::stream).toList();
        LongSummaryStatistics times =
                all.stream().mapToLong(HistoryRecord::nanos).summaryStatistics();
        Map<String, Long> exits = all.stream()
                .filter(record -> record.key().equals(RunKeys.EXIT))
                .collect(Collectors.toMap(HistoryRecord::name, HistoryRecord::nanos));
        List<Operation> operations = new ArrayList<>();
        processes.forEach((process, records) -> {
            RecordType unfinished = exits.containsKey(process) ? RecordType.INFO : RecordType.INVOKE;
            HistoryRecord last = new HistoryRecord(
                    exits.getOrDefault(process, times.getMax()), 0, unfinished, process, 0, "", "", List.of(), "");
            operations.addAll(pair(records, last, times.getMin()));
        });
        return new History(operations);
    }

    private static List<HistoryRecord> records(Path file, long until) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        // The last line may be incomplete.
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(HistoryRecord::parse)
                .filter(record -> record.nanos() <= until)
                .toList();
    }

    /** Joins each invocation with its completion, or with {@code last} if it has none. */
    private static List<Operation> pair(List<HistoryRecord> records, HistoryRecord last, long origin) {
        List<Operation> operations = new ArrayList<>();
        Map<Long, HistoryRecord> open = new HashMap<>();
        for (HistoryRecord record : records) {
            if (record.type() == RecordType.INVOKE) {
                open.put(record.id(), record);
            } else {
                operations.add(join(Objects.requireNonNullElse(open.remove(record.id()), record), record, origin));
            }
        }
        open.values().forEach(invocation -> operations.add(join(invocation, last, origin)));
        return operations;
    }

    private static Operation join(HistoryRecord first, HistoryRecord last, long origin) {
        return new Operation(
                first.worker(),
                first.session() == last.session() ? first.session() : 0,
                first.key(),
                first.name(),
                first.values(),
                last.type(),
                last.type() == RecordType.NOTE ? List.of() : last.values(),
                first.nanos() - origin,
                last.nanos() - origin,
                last.detail());
    }
}
