// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;

/** Bugs of grants whose outcomes the client has not acknowledged. */
final class BugsOfReturnables {
    private BugsOfReturnables() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a taken item is lost if the outcome is not acknowledged",
                        Invariant.ITEMS_CONSERVED,
                        "queue/QueueEditor.java",
                        "putBack(item.getId(), back);",
                        ""),
                SeededBug.of(
                        "an acknowledged outcome is not removed, so that its item comes back",
                        Set.of(Invariant.EXACTLY_ONCE, Invariant.ITEMS_CONSERVED, Invariant.CONSISTENT_ROWS),
                        "core/Replies.java",
                        "remove(new View.Row<>(key, row)); removed++;",
                        "if (!row.getDone().hasReturnable()) { remove(new View.Row<>(key, row)); } removed++;"),
                SeededBug.of(
                        "an item whose outcome is not acknowledged comes back twice",
                        Set.of(Invariant.ITEMS_CONSERVED, Invariant.CONSISTENT_ROWS, Invariant.SEMANTICS),
                        "core/Replies.java",
                        "context.returnables().takeBack(session, outcome.getDone());",
                        """
                        context.returnables().takeBack(session, outcome.getDone());
                        context.returnables().takeBack(session, outcome.getDone());
                        """),
                SeededBug.of(
                        "an item whose outcome is not acknowledged comes back at the end",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_LOST_WAKE_UP),
                        "queue/QueueEditor.java",
                        "putBack(item.getId(), back);",
                        "row.setLastOrder(row.getLastOrder() + 1); putBack(row.getLastOrder(), back);"),
                SeededBug.of(
                        "a delivery whose outcome is not acknowledged counts",
                        Set.of(Invariant.SEMANTICS, Invariant.ITEMS_CONSERVED, Invariant.NO_LOST_WAKE_UP),
                        "queue/QueueDeliveries.java",
                        "setDeliveries(row.getDeliveries() - 1)",
                        "setDeliveries(row.getDeliveries())"),
                SeededBug.of(
                        "waiters of a queue that is shut down are refused while outcomes are not acknowledged",
                        Set.of(Invariant.SEMANTICS, Invariant.EXACTLY_ONCE, Invariant.NO_LOST_WAKE_UP),
                        "queue/QueueWaiters.java",
                        "&& queue.row.getInTransit() == 0",
                        ""),
                SeededBug.of(
                        "a notification is lost if the outcome is not acknowledged",
                        Set.of(
                                Invariant.SEMANTICS,
                                Invariant.NO_LOST_WAKE_UP,
                                Invariant.FIXED_ORDER,
                                Invariant.DEADLOCKS),
                        "lock/LockOwnership.java",
                        "if (reply.getReturnable().getCondition() != 0) {",
                        "if (false) {"),
                SeededBug.of(
                        "a lock without an owner stays held if the outcome is not acknowledged",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_LOST_WAKE_UP),
                        "lock/LockOwnership.java",
                        "if (!isOwned(lock) && lock.getToken() == token) {",
                        "if (false) {"),
                SeededBug.of(
                        "permits without an owner are lost if the outcome is not acknowledged",
                        Set.of(Invariant.PERMITS_CONSERVED, Invariant.NO_LOST_WAKE_UP),
                        "semaphore/SemaphoreMachine.java",
                        "returnPermits(context, object, semaphore.toBuilder(), reply.getReturnable().getPermits());",
                        ""));
    }
}
