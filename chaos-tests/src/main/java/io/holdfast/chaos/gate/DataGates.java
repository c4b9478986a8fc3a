// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static io.holdfast.patches.SourcePatch.inStateMachine;

import java.util.List;

/** Bugs in queues, values and lists. */
final class DataGates implements Gates {

    private static final String QUEUE = "queue/QueueEditor.java";

    private static final List<RedGate> ALL = List.of(
            new RedGate(
                    "item-skipped",
                    "queue-loss",
                    "queue",
                    "",
                    inStateMachine(
                            QUEUE,
                            "row.setLastOrder(row.getLastOrder() + 1);",
                            "row.setLastOrder(row.getLastOrder() + 1); "
                                    + "if (row.getLastOrder() % 10 == 0 && row.getSize() > 0) continue;")),
            new RedGate(
                    "item-lost-with-consumer",
                    "queue-loss",
                    "queue",
                    "kill-consumer",
                    inStateMachine(QUEUE, "if (mayReturn && ", "if (deliver && ")),
            new RedGate(
                    "item-delivered-after-ack",
                    "queue-duplicate",
                    "queue",
                    "",
                    inStateMachine(
                            "queue/QueueDeliveries.java",
                            "queue.finish(1);",
                            "if (orders.get(0) == 10 && item.getDeliveries() < 3) queue.putBack(10, "
                                    + "item); else queue.finish(1);")),
            new RedGate(
                    "items-reordered",
                    "queue-order",
                    "queue",
                    "",
                    // A swap leaves no gap in the orders. A gap would fail all takes before the rule has a history.
                    inStateMachine(QUEUE, "void insert(long order, QueueItemRow item) {", """
                    void insert(long order, QueueItemRow item) {
                        QueueItemRow before = context.rows().get(QueueTables.QUEUE_ITEMS, itemKey(order - 1));
                        if (before != null) {
                            context.rows().upsert(QueueTables.QUEUE_ITEMS, itemKey(order - 1), item);
                            item = before;
                        }
                    """)),
            new RedGate(
                    "queue-bound-exceeded",
                    "queue-bound",
                    "queue",
                    "",
                    inStateMachine(
                            QUEUE,
                            "row.getSize() + values <= row.getMaxsize()",
                            "row.getSize() + values <= row.getMaxsize() + 1")),
            new RedGate(
                    "join-returns-early",
                    "queue-join",
                    "queue",
                    "",
                    inStateMachine(
                            "queue/QueueCommands.java",
                            "if (queue.row.getUnfinished() == 0) {",
                            "if (queue.row.getDelivered() == 0) {")),
            new RedGate(
                    "write-lost",
                    "register",
                    "value",
                    "",
                    inStateMachine(
                            "value/ValueMachine.java",
                            "if (update != null) {",
                            "if (update != null && context.revision() % 50 != 0) {")),
            new RedGate(
                    "dict-ignores-guard",
                    "model",
                    "model",
                    "",
                    inStateMachine(
                            "core/EntryApplier.java",
                            "guards().refusal(command.getGuardsList())",
                            "guards().refusal(command.hasDict() ? java.util.List.of() : command.getGuardsList())")),
            new RedGate(
                    "ttl-ends-early",
                    "model",
                    "model",
                    "",
                    inStateMachine("dict/DictEditor.java", "deadlineIn(ttl)", "deadlineIn(ttl / 2)")),
            new RedGate(
                    "old-registration-removes-new",
                    "model",
                    "model",
                    "",
                    inStateMachine(
                            "dict/DictMachine.java",
                            "entry.getSession() == session.value() && entry.getTag() == binding.getTag()",
                            "entry.getSession() != 0")),
            new RedGate(
                    "range-includes-end",
                    "model",
                    "model",
                    "",
                    inStateMachine(
                            "dict/SortedKeys.java",
                            "rowKey(dict, range.getTo()))",
                            "rowKey(dict, range.getTo()).next())")),
            new RedGate(
                    "delay-ends-early",
                    "model",
                    "model",
                    "",
                    inStateMachine("queue/QueueDelays.java", "deadlineIn(delayNanos)", "deadlineIn(delayNanos / 4)")),
            new RedGate(
                    "append-misplaced",
                    "sequence",
                    "list",
                    "",
                    inStateMachine(
                            "list/ListMachine.java",
                            "elements.insert(elements.size(), values);",
                            "elements.insert(elements.size() == 30 ? 0 : elements.size(), values);")),
            new RedGate(
                    "set-element-repeated",
                    "sequence",
                    "set",
                    "",
                    inStateMachine("dict/SetMachine.java", "!isRemoval && entry == null", "!isRemoval")));

    @Override
    public List<RedGate> gates() {
        return ALL;
    }
}
