// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;

/** Bugs of the core: replies, ends of sessions, timers and waiters. */
final class BugsOfCore {
    private BugsOfCore() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a reply is not stored",
                        Invariant.EXACTLY_ONCE,
                        "core/Replies.java",
                        "context.rows().insertUnread(Tables.REPLIES, key, reply);",
                        "",
                        ".setOutcomes(row.getOutcomes() + 1)",
                        ""),
                SeededBug.of(
                        "a command that was applied is applied again when it is resent",
                        Invariant.EXACTLY_ONCE,
                        "core/Replies.java",
                        "if (sequence <= row.getLastSequence()) {",
                        "if (false) {"),
                SeededBug.of(
                        "a gap in the sequences is accepted",
                        Invariant.EXACTLY_ONCE,
                        "core/Replies.java",
                        "if (sequence > row.getLastSequence() + 1) {",
                        "if (false) {"),
                SeededBug.of(
                        "an outcome is removed before it is acknowledged",
                        Invariant.EXACTLY_ONCE,
                        "core/Replies.java",
                        "for (long acknowledged : sequences) {",
                        "for (long acknowledged = 1; acknowledged < 40; acknowledged++) {"),
                SeededBug.of(
                        "the content of a large outcome is left behind when the outcome is removed",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.CONSISTENT_ROWS),
                        "core/Replies.java",
                        "context.rows().deleteUnread(Tables.LARGE_REPLIES, largeKey(row.key()));",
                        ""),
                SeededBug.of(
                        "a waiter is not removed when its session ends",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.ONLY_THE_LIVING),
                        "core/SessionTeardown.java",
                        "context.waiters().end(waiter, Waiter.End.SESSION_ENDED);",
                        ""),
                SeededBug.of(
                        "the holdings of an ended session are freed before its waits end",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.ONLY_THE_LIVING, Invariant.FIXED_ORDER),
                        "core/SessionTeardown.java",
                        "Key next = end(session, end);",
                        """
                        for (View.Row<?> row : context.rows()
                                .scan(Tables.HOLDINGS, Tables.HOLDINGS.key(session.value()), CHUNK_ROWS)) {
                            endHolding(session, row.key(), end.getExpired());
                        }
                        Key next = end(session, end);
                        """),
                SeededBug.of(
                        "the handles of an ended session are not dropped",
                        Invariant.NOTHING_LEFT,
                        "core/SessionTeardown.java",
                        "() -> context.references().release(object)",
                        "() -> {}"),
                SeededBug.of(
                        "an expiry of an old term has an effect",
                        Invariant.SEMANTICS,
                        "core/EntryApplier.java",
                        "if (expire.getTerm() != term) {",
                        "if (false) {"),
                SeededBug.of(
                        "timers fire out of order",
                        Set.of(Invariant.TIMERS, Invariant.NO_LOST_WAKE_UP),
                        "core/Timers.java",
                        "return rows.stream().map(row -> timer(row.key(), 0, row.row().getUser())).toList();",
                        """
                        return rows.stream().map(row -> timer(row.key(), 0, row.row().getUser()))
                            .sorted(java.util.Comparator.comparingLong(Due::deadline).reversed()).toList();
                        """),
                SeededBug.of(
                        "a timer fires one nanosecond late",
                        Set.of(Invariant.TIMERS, Invariant.NO_LOST_WAKE_UP),
                        "core/Timers.java",
                        "Key to = Tables.TIMERS.key(context.now() + 1);",
                        "Key to = Tables.TIMERS.key(context.now());"),
                SeededBug.of(
                        "a timer fires after another one has disarmed it",
                        Invariant.NO_FAULT,
                        "core/DueTimers.java",
                        "if (timers.isArmed(timer)) {",
                        "if (true) {"),
                SeededBug.of(
                        "the leader is not notified of an earlier timer",
                        Invariant.TIMERS,
                        "core/Timers.java",
                        "if (deadline < earliest) {",
                        "if (false) {"),
                SeededBug.of(
                        "a deleted object is reported as changed",
                        Invariant.EVENTS,
                        "core/ObjectRegistry.java",
                        "event.setDeleted(ObjectDeleted.getDefaultInstance())",
                        "event.getChangedBuilder()"),
                SeededBug.of(
                        "log time decreases",
                        Invariant.TIMERS,
                        "core/EntryApplier.java",
                        "long now = Math.max(meta.getLogTime(), entry.getTimeNanos());",
                        "long now = entry.getTimeNanos();"),
                SeededBug.of(
                        "a map is iterated in hash order",
                        Set.of(Invariant.SAME_STATE, Invariant.FIXED_ORDER),
                        "core/SessionTeardown.java",
                        "for (View.Row<R> row : rows) {",
                        """
                        var byHash = new java.util.IdentityHashMap<View.Row<R>, Boolean>();
                        rows.forEach(row -> byHash.put(row, true));
                        for (View.Row<R> row : byHash.keySet()) {
                        """),
                SeededBug.of(
                        "the newest wait of a session ends first",
                        Set.of(Invariant.NOTHING_LEFT, Invariant.ONLY_THE_LIVING, Invariant.FIXED_ORDER),
                        "core/SessionTeardown.java",
                        "for (View.Row<R> row : rows) {",
                        """
                        var newest = new java.util.ArrayList<>(rows);
                        java.util.Collections.reverse(newest);
                        for (View.Row<R> row : newest) {
                        """),
                SeededBug.of(
                        "the last waiter is granted first",
                        Set.of(Invariant.FIFO, Invariant.TIMERS, Invariant.SEMANTICS),
                        "core/WaiterQueues.java",
                        "return queue.getHead() == 0 ? null : waiter(object, queue.getHead());",
                        "return queue.getHead() == 0 ? null : waiter(object, queue.getTail());"),
                SeededBug.of(
                        "the links of a removed waiter's neighbours are not updated",
                        Invariant.CONSISTENT_ROWS,
                        "core/WaiterQueues.java",
                        "link(object, row.getBefore(), row.getAfter());",
                        ""));
    }
}
