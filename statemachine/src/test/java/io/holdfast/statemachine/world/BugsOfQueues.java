// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;

/** Bugs of queues and their deliveries. */
final class BugsOfQueues {
    private BugsOfQueues() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a delivery that was not acknowledged is lost with its session",
                        Invariant.ITEMS_CONSERVED,
                        "queue/QueueDeliveries.java",
                        "queue.putBack(row.key().number(2), row.row());",
                        ""),
                SeededBug.of(
                        "a returned item is put at the end",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_LOST_WAKE_UP),
                        "queue/QueueEditor.java",
                        "insert(order, item); context.references().moved(object, item.getValue());",
                        "row.setLastOrder(row.getLastOrder() + 1); insert(row.getLastOrder(), item);"),
                SeededBug.of(
                        "a returned item is before the lower bound of the orders",
                        Set.of(Invariant.SEMANTICS, Invariant.CONSISTENT_ROWS, Invariant.NO_FAULT),
                        "queue/QueueEditor.java",
                        "Math.min(row.getHead(), order)",
                        "row.getHead()"),
                SeededBug.of(
                        "a put of one value overtakes a waiting put of many values",
                        Set.of(Invariant.FIFO, Invariant.SEMANTICS),
                        "queue/QueueCommands.java",
                        "queue.row.getPutters().getLength() == 0 && queue.hasRoomFor(count)",
                        "queue.hasRoomFor(count)"),
                SeededBug.of(
                        "the references of a waiting put are counted twice",
                        Set.of(Invariant.SEMANTICS, Invariant.NOTHING_LEFT),
                        "queue/QueueWaiters.java",
                        "grant(putter, queue.add(put(putter)));",
                        """
                        put(putter).getValuesList().forEach(queue::retain);
                        grant(putter, queue.add(put(putter)));
                        """),
                SeededBug.of(
                        "waiters of a queue that is shut down are refused while deliveries may be returned",
                        Set.of(Invariant.SEMANTICS, Invariant.EXACTLY_ONCE, Invariant.NO_LOST_WAKE_UP),
                        "queue/QueueWaiters.java",
                        "&& queue.row.getDelivered() == 0",
                        ""),
                SeededBug.of(
                        "waiters of the dead-letter queue are not served",
                        Set.of(Invariant.NO_LOST_WAKE_UP, Invariant.SEMANTICS),
                        "queue/QueueEditor.java",
                        "deadLetter.waits.serve();",
                        ""),
                SeededBug.of(
                        "an acknowledged item stays unfinished",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_LOST_WAKE_UP),
                        "queue/QueueDeliveries.java",
                        "queue.handOver(item.getValue(), session); queue.finish(1);",
                        "queue.handOver(item.getValue(), session);"),
                SeededBug.of(
                        "an object is deleted when its last reference is taken from a queue",
                        Set.of(Invariant.SEMANTICS, Invariant.FIXED_ORDER, Invariant.CONSISTENT_ROWS),
                        "queue/QueueEditor.java",
                        "context.references().handOver(each.reference(), taker);",
                        "context.references().release(each.reference());"));
    }
}
