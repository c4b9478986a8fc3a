// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Compares the items that were put with those that were consumed, or that the audit found in the queue. */
final class QueueLossChecker implements Checker {

    @Override
    public String description() {
        return "Every item that was put is consumed or still in the queue.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> queue : history.objects("queue")) {
            Select.ok(queue, "drain").forEach(drain -> check(queue, drain, findings));
        }
    }

    /** Returns the time until which a take can lose an item. Over HTTP, it has an argument and outlasts its caller. */
    private static long lastChance(Operation take) {
        return take.arguments().isEmpty() ? take.end() : Long.MAX_VALUE;
    }

    private static void check(List<Operation> queue, Operation drain, Findings findings) {
        Set<Long> found = new HashSet<>(drain.result());
        Select.ok(queue, "take").forEach(take -> found.add(take.result(0)));
        Select.possible(queue, "ack").forEach(ack -> found.add(ack.argument(0)));
        findings.passed(found.size());
        // A process may be killed after its client has acknowledged an item, and before the worker has recorded it.
        Deque<Operation> excuses = new ArrayDeque<>(Select.sorted(
                Select.named(queue, "take").stream()
                        .filter(Operation::isUnknown)
                        .toList(),
                QueueLossChecker::lastChance));
        for (Operation put : Select.ok(queue, "put")) {
            if (!found.contains(put.argument(0))) {
                excuses.removeIf(take -> lastChance(take) < put.start());
                findings.require(
                        excuses.poll() != null,
                        "An item is missing, and no take with an unknown outcome explains it.",
                        put,
                        drain);
            }
        }
    }
}
