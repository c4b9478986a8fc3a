// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.report;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RunKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Effect of one fault on availability.
 *
 * @param longestMillis the longest time without an acknowledgement, from the fault until the end of its recovery
 * @param resumedMillis the time from the end of the fault until the next acknowledgement
 */
record FaultGap(Operation fault, long longestMillis, long resumedMillis) {

    /** Returns the gaps of all faults, in order; none if the clients of the run record no calls. */
    static List<FaultGap> all(History history) {
        if (history.calls().isEmpty()) {
            return List.of();
        }
        NavigableSet<Long> acknowledged = history.calls().stream()
                .filter(Operation::isOk)
                .map(Operation::end)
                .collect(Collectors.toCollection(TreeSet::new));
        long end = history.end();
        acknowledged.add(end);
        List<FaultGap> gaps = new ArrayList<>();
        for (Operation fault : history.of(RunKeys.FAULT)) {
            long recovered = history.of(RunKeys.RECOVERY).stream()
                    .filter(each -> each.start() >= fault.end())
                    .findFirst()
                    .map(Operation::end)
                    .orElse(end);
            long resumed = acknowledged.tailSet(fault.end()).first() - fault.end();
            gaps.add(new FaultGap(
                    fault, longest(acknowledged, fault.start(), recovered) / 1_000_000, resumed / 1_000_000));
        }
        return List.copyOf(gaps);
    }

    private static long longest(NavigableSet<Long> acknowledged, long from, long until) {
        long longest = 0;
        long previous = from;
        for (long next :
                acknowledged.subSet(from, true, acknowledged.tailSet(until).first(), true)) {
            longest = Math.max(longest, next - previous);
            previous = next;
        }
        return longest;
    }

    /** Returns the sorted longest gaps of each kind of fault. */
    static Map<String, List<Long>> byFault(History history) {
        return all(history).stream()
                .sorted(Comparator.comparingLong(FaultGap::longestMillis))
                .collect(Collectors.groupingBy(
                        gap -> gap.fault().name(),
                        TreeMap::new,
                        Collectors.mapping(FaultGap::longestMillis, Collectors.toList())));
    }
}
