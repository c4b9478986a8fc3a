// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the origin of each item that a consumer receives. */
final class QueueDuplicateChecker implements Checker {

    @Override
    public String description() {
        return "A consumer receives only items that were put, and none that was consumed before.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> queue : history.objects("queue")) {
            Map<Long, Operation> puts = Select.indexed(Select.possible(queue, "put"), put -> put.argument(0));
            Map<Long, Operation> consumed = new HashMap<>();
            for (Operation last : consumptions(queue)) {
                Operation other = consumed.putIfAbsent(last.is("ack") ? last.argument(0) : last.result(0), last);
                if (other != null) {
                    findings.require(false, "An item was consumed twice.", other, last);
                }
            }
            for (Operation get : Select.ok(queue, "take", "receive", "drain")) {
                findings.require(
                        Set.copyOf(get.result()).size() == get.result().size(),
                        "The queue contains an item twice.",
                        get);
                for (long item : get.result()) {
                    Operation put = puts.get(item);
                    Operation last = consumed.getOrDefault(item, get);
                    findings.require(
                            put != null && !get.precedes(put), "A consumer received an item that was not put.", get);
                    findings.require(!last.precedes(get), "An item was delivered after it was consumed.", last, get);
                }
            }
        }
    }

    /**
     * Returns the operations that removed an item for good. The item of a take may return until a later command of the
     * same session has carried the acknowledgement.
     */
    private static List<Operation> consumptions(List<Operation> queue) {
        Map<Long, Long> lastCommands = new HashMap<>();
        Select.ok(queue, "put", "take").forEach(command -> lastCommands.put(command.session(), command.start()));
        return Select.ok(queue, "ack", "take").stream()
                .filter(each -> each.is("ack")
                        || (each.session() != 0 && lastCommands.getOrDefault(each.session(), 0L) > each.end()))
                .toList();
    }
}
