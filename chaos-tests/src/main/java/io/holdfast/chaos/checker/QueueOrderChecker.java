// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Searches for items that were overtaken. This is one of the bad patterns of Henzinger, Sezgin and Vafeiadis,
 * "Aspect-oriented linearizability proofs" (2013).
 */
final class QueueOrderChecker implements Checker {

    @Override
    public String description() {
        return "Items leave a queue for the first time in the order in which they were put.";
    }

    @Override
    public void check(History history, Findings findings) {
        history.objects("queue").forEach(queue -> check(queue, findings));
    }

    private static void check(List<Operation> queue, Findings findings) {
        List<Operation> gets = Select.ok(queue, "take", "receive");
        Map<Long, Operation> puts = Select.indexed(Select.possible(queue, "put"), put -> put.argument(0));
        Select.ok(queue, "drain").forEach(drain -> checkRest(queue, drain, puts, findings));
        Map<Long, Operation> firstGets = Select.indexed(gets, get -> get.result(0));
        Deque<Operation> earlierPuts = new ArrayDeque<>(Select.sorted(Select.ok(queue, "put"), Operation::end));
        List<Operation> unknown = Select.named(queue, "take", "receive").stream()
                .filter(Operation::isUnknown)
                .toList();
        int excused = 0;
        for (Operation get : Select.sorted(gets, Operation::end)) {
            Operation put = puts.get(get.result(0));
            while (put != null
                    && !earlierPuts.isEmpty()
                    && earlierPuts.getFirst().precedes(put)) {
                Operation earlier = earlierPuts.removeFirst();
                Operation first = firstGets.get(earlier.argument(0));
                boolean isOvertaken = first == null || get.precedes(first);
                if (isOvertaken && excused < unknown.size() && !get.precedes(unknown.get(excused))) {
                    excused++; // each call with an unknown outcome may have taken one item
                } else {
                    findings.require(
                            !isOvertaken,
                            "An item overtook an earlier one.",
                            earlier,
                            put,
                            get,
                            first == null ? get : first);
                }
            }
        }
    }

    /** Checks the order of the remaining items, without those that may have returned during the drain. */
    private static void checkRest(
            List<Operation> queue, Operation drain, Map<Long, Operation> puts, Findings findings) {
        List<Operation> gets = Select.possible(queue, "take", "receive");
        if (gets.stream()
                .anyMatch(get -> get.isUnknown() && drain.start() - get.end() < LivenessChecker.BOUND.toNanos())) {
            return;
        }
        List<Operation> order = drain.result().stream()
                .filter(item -> gets.stream().noneMatch(get -> get.result().contains(item)))
                .flatMap(item -> Stream.ofNullable(puts.get(item)))
                .toList();
        Select.neighbours(
                order,
                (first, second) -> findings.require(
                        !second.precedes(first), "The remaining items are out of order.", first, second, drain));
    }
}
