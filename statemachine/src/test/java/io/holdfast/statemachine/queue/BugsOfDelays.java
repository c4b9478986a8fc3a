// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.SeededBug;
import java.util.List;
import java.util.Set;

/** Bugs of delayed items. */
final class BugsOfDelays {
    private BugsOfDelays() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "delays: an item enters before its deadline",
                        Set.of(Invariant.SEMANTICS, Invariant.ITEMS_CONSERVED, Invariant.TIMERS),
                        "queue/QueueDelays.java",
                        "deadline > context.now() ||",
                        "deadline > context.now() + 3 ||"),
                SeededBug.of(
                        "delays: an earlier deadline does not move the timer",
                        Set.of(Invariant.TIMERS),
                        "queue/QueueDelays.java",
                        "|| deadline < row.getAlarm()",
                        ""),
                SeededBug.of(
                        "delays: a returned item loses its id",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_LOST_WAKE_UP),
                        "queue/QueueDelays.java",
                        "next.row().getDeliveries() > 0;",
                        "false;"),
                SeededBug.of(
                        "delays: delayed items do not count for the bound",
                        Set.of(Invariant.SEMANTICS, Invariant.EXACTLY_ONCE),
                        "queue/QueueEditor.java",
                        "row.getDelayed() + row.getSize()",
                        "row.getSize()"),
                SeededBug.of(
                        "delays: a queue with delayed items counts as drained",
                        Set.of(Invariant.SEMANTICS, Invariant.EXACTLY_ONCE, Invariant.NO_LOST_WAKE_UP),
                        "queue/QueueWaiters.java",
                        "&& queue.row.getDelayed() == 0",
                        ""),
                SeededBug.of(
                        "delays: a clear leaves delayed items if no other item is there",
                        Set.of(Invariant.SEMANTICS),
                        "queue/QueueEditor.java",
                        "&& row.getDelayed() == 0",
                        ""));
    }
}
