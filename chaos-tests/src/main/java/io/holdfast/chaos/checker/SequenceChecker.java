// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Checks lists, sets, and the keys of dicts, to which workers only append. */
final class SequenceChecker implements Checker {

    @Override
    public String description() {
        return "Lists, sets and dicts keep each appended element once, in the order of the appends.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> sequence : history.objects("list", "dict-order", "set")) {
            List<Operation> reads = Select.sorted(
                    Select.ok(sequence, "read"), read -> read.result().size());
            Select.neighbours(
                    reads,
                    (shorter, longer) -> findings.require(
                            longer.result().subList(0, shorter.result().size()).equals(shorter.result()),
                            "A read is not a prefix of a longer one.",
                            shorter,
                            longer));
            if (!reads.isEmpty()) {
                checkOrder(sequence, reads.get(reads.size() - 1), findings);
            }
        }
    }

    private static void checkOrder(List<Operation> sequence, Operation longest, Findings findings) {
        Map<Long, Operation> appends =
                Select.indexed(Select.possible(sequence, "append"), append -> append.argument(0));
        Map<Long, Long> ranks = new HashMap<>();
        for (long element : longest.result()) {
            boolean isFirst = ranks.putIfAbsent(element, 2L * ranks.size() + 1) == null;
            findings.require(
                    isFirst && appends.containsKey(element),
                    "The element " + element + " occurs more often than it was appended.",
                    longest);
        }
        // The longest read orders all operations: appends have odd ranks, and reads have the even ranks between them.
        ToLongFunction<Operation> rank = each ->
                each.is("read") ? 2L * each.result().size() : ranks.getOrDefault(each.argument(0), Long.MAX_VALUE);
        HighWaterMark highest = new HighWaterMark(Select.ok(sequence, "append", "read"), rank);
        Stream.concat(appends.values().stream(), Select.ok(sequence, "read").stream())
                .forEach(later -> highest.before(later)
                        .ifPresent(earlier -> findings.require(
                                rank.applyAsLong(earlier) <= rank.applyAsLong(later),
                                "An element is missing or out of order.",
                                earlier,
                                later)));
    }
}
