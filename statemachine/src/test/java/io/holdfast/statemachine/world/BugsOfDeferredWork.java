// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Bugs of work that takes several entries: steps that are lost or done twice, and limits that are not kept. Worlds with
 * a work budget per entry detect them ({@link World.Limited}).
 */
final class BugsOfDeferredWork {
    private BugsOfDeferredWork() {}

    static List<SeededBug> all() {
        return Stream.of(ofContinuations(), ofBounds(), ofLists(), ofWaits())
                .flatMap(List::stream)
                .map(bug -> bug.in(World.Limited.class))
                .toList();
    }

    private static List<SeededBug> ofContinuations() {
        return List.of(
                SeededBug.of(
                        "an object with remaining waiters is not served later",
                        Invariant.NO_LOST_WAKE_UP,
                        "core/ApplyContext.java",
                        "deferred.serveLater(object);",
                        ""),
                SeededBug.of(
                        "waiters of a deleted object are not refused after the first entry",
                        Set.of(Invariant.NO_LOST_WAKE_UP, Invariant.NOTHING_LEFT),
                        "core/DeferredWork.java",
                        "if (next != null) {",
                        "if (false) {"),
                SeededBug.of(
                        "the end of a session does not continue after the first entry",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.SEMANTICS, Invariant.CONSISTENT_ROWS),
                        "core/SessionTeardown.java",
                        "Key next = end(session, end); if (next != null) {",
                        "Key next = end(session, end); if (false) {"),
                SeededBug.of(
                        "the remains of an ended session are not removed after the first entry",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.SEMANTICS),
                        "core/SessionTeardown.java",
                        "Key next = removeSome(session, from); if (next != null) {",
                        "Key next = removeSome(session, from); if (false) {"),
                SeededBug.of(
                        "deliveries of an ended session are not returned after the first entry",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.ITEMS_CONSERVED, Invariant.SEMANTICS),
                        "core/SessionTeardown.java",
                        "if (!done && context.rows().get(Tables.HOLDINGS, holding) == null) {",
                        "if (false) {"),
                SeededBug.of(
                        "an item of the backlog is dropped",
                        Set.of(Invariant.EXACTLY_ONCE, Invariant.SEMANTICS, Invariant.NO_FAULT),
                        "core/Backlog.java",
                        "progress.apply(row.getItem(), row.getTerm());",
                        "context.meta().setItemsApplied(context.meta().getItemsApplied() + 1);"),
                SeededBug.of(
                        "a skipped command loses its acknowledgements",
                        Set.of(Invariant.EXACTLY_ONCE, Invariant.SEMANTICS),
                        "core/EntryApplier.java",
                        "context.replies().acknowledge(session, command.getAcknowledgedList());",
                        ""),
                SeededBug.of(
                        "items of the backlog are applied twice",
                        Set.of(Invariant.EXACTLY_ONCE, Invariant.SEMANTICS),
                        "core/Backlog.java",
                        "progress.apply(row.getItem(), row.getTerm());",
                        """
                        applier.apply(row.getItem(), row.getTerm());
                        progress.apply(row.getItem(), row.getTerm());
                        """),
                SeededBug.of(
                        "a remaining expiry is checked with the term of a later entry",
                        Invariant.SEMANTICS,
                        "core/Backlog.java",
                        "progress.apply(row.getItem(), row.getTerm());",
                        "progress.apply(row.getItem(), context.term());"),
                SeededBug.of(
                        "later entries do not continue the end of a session",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.NO_LOST_WAKE_UP, Invariant.SEMANTICS),
                        "core/DeferredWork.java",
                        "id -> sessionEnds.resume(new SessionId(id))",
                        "id -> {}"),
                SeededBug.of(
                        "the leader is not notified of remaining work",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.SEMANTICS),
                        "core/EntryApplier.java",
                        "|| context.deferred().isPending()",
                        ""),
                SeededBug.of(
                        "reads that only some nodes do count as work",
                        Invariant.SAME_STATE,
                        "store/Rows.java",
                        "T result = read.get(); work = before;",
                        "T result = read.get();"));
    }

    private static List<SeededBug> ofBounds() {
        return List.of(
                SeededBug.of(
                        "the reads of a leader between two entries count as work of the second",
                        Invariant.SAME_STATE,
                        "core/EntryApplier.java",
                        "rows.forgetWorkSince(0);",
                        ""),
                notBounded(
                        "timers fire", "core/DueTimers.java", "if (fired && !context.mayContinue()) {", "if (false) {"),
                notBounded(
                        "a session ends",
                        "core/SessionTeardown.java",
                        "if (unfinished || !context.mayContinue()) {",
                        "if (unfinished) {"),
                notBounded(
                        "woken waiters of an event are completed",
                        "core/BroadcastMachine.java",
                        "isWoken(row, next) && !context.mayContinue()",
                        "false"),
                notBounded(
                        "permits are granted",
                        "semaphore/SemaphoreMachine.java",
                        "if (first != null && !context.mayContinue()) {",
                        "if (false) {"),
                notBounded(
                        "waiters that leave a barrier are completed",
                        "barrier/BarrierDepartures.java",
                        "} else if (begun && !context.mayContinue()) {",
                        "} else if (false) {"),
                notBounded(
                        "waiters of a queue are served",
                        "queue/QueueWaiters.java",
                        "if (begun && !queue.context.mayContinue()) {",
                        "if (false) {"),
                notBounded(
                        "waiters of a deleted object are refused",
                        "core/WaiterQueues.java",
                        "if (!context.mayContinue()) { return next; }",
                        ""),
                notBounded("contents are swept", "core/Sweeps.java", "while (context.mayContinue());", "while (true);"),
                notBounded(
                        "items are applied",
                        "core/Backlog.java",
                        "return !begun || context.mayContinue();",
                        "return true;"));
    }

    /** Bugs of commands to lists that take several entries. */
    private static List<SeededBug> ofLists() {
        return List.of(
                SeededBug.of(
                        "the contents that a command to a list has built stay when it ends",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.SEMANTICS),
                        "list/ListCommandQueue.java",
                        "sweep(list.getWork().getTarget());",
                        ""),
                SeededBug.of(
                        "a command to a list overtakes waiting commands",
                        Set.of(Invariant.FIFO, Invariant.SEMANTICS, Invariant.EXACTLY_ONCE, Invariant.NO_LOST_WAKE_UP),
                        "list/ListMachine.java",
                        "if (list.getWaiters().getLength() > 0) {",
                        "if (false) {"),
                SeededBug.of(
                        "the last element of each step is copied twice",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_FAULT),
                        "list/IncrementalCopy.java",
                        "work.setPosition(work.getPosition() + batch.seen());",
                        "work.setPosition(Math.min(end, work.getPosition() + Math.max(1, batch.seen() - 1)));"),
                SeededBug.of(
                        "a merge of a list continues where its last step began",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_FAULT),
                        "list/IncrementalSort.java",
                        "work.setPlaces(head.run() - work.getMerged(), head.index() + 1);",
                        ""),
                SeededBug.of(
                        "the progress of an ended command to a list is used for the next command",
                        Set.of(Invariant.SEMANTICS, Invariant.NOTHING_LEFT, Invariant.CONSISTENT_ROWS),
                        "list/ListCommandQueue.java",
                        "boolean isFirst = list.getWaiters().getHead() == waiter.ticket();",
                        "boolean isFirst = false;"),
                SeededBug.of(
                        "the references of copied elements are not counted",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_FAULT, Invariant.NOTHING_LEFT),
                        "list/IncrementalCommand.java",
                        "references.forEach(reference -> context.references().retain(reference));",
                        ""));
    }

    private static SeededBug notBounded(String what, String file, String... textAndInstead) {
        return SeededBug.of(what + " however little work the entry has", Invariant.BOUNDED, file, textAndInstead);
    }

    private static List<SeededBug> ofWaits() {
        return List.of(
                SeededBug.of(
                        "a woken waiter times out",
                        Set.of(Invariant.TIMERS, Invariant.SEMANTICS),
                        "core/BroadcastMachine.java",
                        "isWoken(row, waiter) && end != Waiter.End.SESSION_ENDED",
                        "false"),
                SeededBug.of(
                        "a waiter that leaves a barrier breaks it",
                        Set.of(
                                Invariant.TIMERS,
                                Invariant.SEMANTICS,
                                Invariant.ONLY_THE_LIVING,
                                Invariant.EXACTLY_ONCE,
                                Invariant.NO_LOST_WAKE_UP),
                        "barrier/BarrierMachine.java",
                        "if (leave != null) {",
                        "if (false) {"),
                SeededBug.of(
                        "a getter overtakes waiting getters",
                        Set.of(Invariant.FIFO, Invariant.SEMANTICS, Invariant.NO_LOST_WAKE_UP),
                        "queue/QueueCommands.java",
                        "queue.row.getSize() > 0 && queue.row.getGetters().getLength() == 0",
                        "queue.row.getSize() > 0"),
                SeededBug.of(
                        "an acquire overtakes the waiters of a free lock",
                        Set.of(Invariant.FIFO, Invariant.SEMANTICS, Invariant.ONE_OWNER),
                        "lock/LockMachine.java",
                        "&& !LockOwnership.isClosed(lock) && lock.getWaiters().getLength() == 0",
                        "&& !LockOwnership.isClosed(lock)"),
                SeededBug.of(
                        "an item is granted to an ending session",
                        Set.of(
                                Invariant.ITEMS_CONSERVED,
                                Invariant.SEMANTICS,
                                Invariant.NOTHING_LEFT,
                                Invariant.NO_LOST_WAKE_UP),
                        "queue/QueueWaiters.java",
                        "if (queue.context.waiters().isSessionEnding(getter)) {",
                        "if (false) {"),
                SeededBug.of(
                        "a lock is granted to an ending session",
                        Set.of(
                                Invariant.SEMANTICS,
                                Invariant.NOTHING_LEFT,
                                Invariant.NO_LOST_WAKE_UP,
                                Invariant.CONSISTENT_ROWS),
                        "lock/LockOwnership.java",
                        "context.waiters().isSessionEnding(first)",
                        "false"),
                SeededBug.of(
                        "permits are granted to an ending session",
                        Set.of(Invariant.PERMITS_CONSERVED, Invariant.SEMANTICS, Invariant.NO_LOST_WAKE_UP),
                        "semaphore/SemaphoreMachine.java",
                        "stale == null && !context.waiters().isSessionEnding(first)",
                        "stale == null"),
                SeededBug.of(
                        "an ending session gets outcomes",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.EXACTLY_ONCE),
                        "core/Replies.java",
                        "if (row.getEnding()) {",
                        "if (false) {"),
                SeededBug.of(
                        "an ending session can send commands",
                        Set.of(Invariant.SEMANTICS, Invariant.NO_FAULT, Invariant.NOTHING_LEFT),
                        "core/Sessions.java",
                        "return row == null || row.getEnding() ? null : row;",
                        "return row;"));
    }
}
