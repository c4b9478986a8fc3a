// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.history;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One line of a history file. Tabs separate the components.
 *
 * @param nanos the time, by {@link System#nanoTime()}, which all processes of a machine share
 * @param id the number of the operation within its file
 * @param worker the process, and after dots the client and the workload: {@code p1.0.lock}
 * @param session the client's session at that time; 0 if it has none
 * @param key the object: the workload, and after a slash the name within the workload
 * @param values the arguments of an invocation or a note, or the result of a completion
 * @param detail text for people, such as an exception
 */
public record HistoryRecord(
        long nanos,
        long id,
        RecordType type,
        String worker,
        long session,
        String key,
        String name,
        List<Long> values,
        String detail) {

    String toLine() {
        String numbers = values.stream().map(String::valueOf).collect(Collectors.joining(","));
        return nanos + "\t" + id + "\t" + type + "\t" + worker + "\t" + session + "\t" + key + "\t" + name + "\t"
                + numbers + "\t" + detail.replace("\n", "\\n") + "\n";
    }

    static HistoryRecord parse(String line) {
        String[] columns = line.split("\t", 9);
        List<Long> values = columns[7].isEmpty()
                ? List.of()
                : Arrays.stream(columns[7].split(",")).map(Long::valueOf).toList();
        return new HistoryRecord(
                Long.parseLong(columns[0]),
                Long.parseLong(columns[1]),
                RecordType.valueOf(columns[2]),
                columns[3].intern(),
                Long.parseLong(columns[4]),
                columns[5].intern(),
                columns[6].intern(),
                values,
                columns[8].replace("\\n", "\n"));
    }
}
