// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ObjectId;
import io.holdfast.statemachine.rows.TimerRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;

/**
 * Deadlines in log time, in the order in which they fire: by deadline, then object, then ticket. Every entry first
 * fires the timers that are due at its time.
 */
public final class Timers {
    /** Deadline of a timer that is not armed. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int MAX_FIRED_AT_ONCE = 100;

    private final EntryContext context;

    /**
     * Lower bound of the deadlines. It is too low while only a disarmed timer had that deadline. It is not a part of
     * the state and only saves scans.
     */
    private volatile long earliest;

    /**
     * Lower bound of the keys of timers: a scan that begins here skips the tombstones that the store keeps of removed
     * timers.
     */
    private Key first = Tables.TIMERS.key();

    Timers(EntryContext context) {
        this.context = context;
    }

    /** Timer that is due: the timeout of a waiter or, with ticket 0, the object's own timer. */
    record Due(long deadline, ObjectId object, long ticket) {}

    /** Returns the deadline after that time from now, in log time. */
    public long deadlineIn(long nanos) {
        return deadline(context.now(), nanos);
    }

    /** Returns the sum, or the greatest possible deadline if the sum is greater. */
    static long deadline(long now, long nanos) {
        long sum = now + nanos;
        return sum < now || sum == NEVER ? NEVER - 1 : sum;
    }

    /** Returns a lower bound of the next deadline; {@link #NEVER} if no timer is armed. Any thread may call this. */
    long earliest() {
        return earliest;
    }

    /**
     * Arms a timer of the object.
     *
     * @param ticket the ticket of the waiter that times out; 0 for the object's own timer ({@link
     *     KindMachine#onTimer});
     *     or a revision that identifies a part of the object
     */
    public void arm(long deadline, ObjectId object, long ticket) {
        Key key = key(deadline, object, ticket);
        context.rows().insert(Tables.TIMERS, key, TimerRow.getDefaultInstance());
        if (key.compareTo(first) < 0) {
            first = key;
        }
        if (deadline < earliest) {
            earliest = deadline;
        }
    }

    /** Removes a timer that is armed. */
    public void disarm(long deadline, ObjectId object, long ticket) {
        context.rows().delete(Tables.TIMERS, key(deadline, object, ticket));
    }

    /** Removes the timer of a part that a sweep removes, unless it has fired since the part was left to the sweep. */
    public void disarmIfArmed(long deadline, ObjectId object, long ticket) {
        if (isArmed(new Due(deadline, object, ticket))) {
            disarm(deadline, object, ticket);
        }
    }

    /** Returns whether a timer, which was due, has neither fired nor been disarmed since. */
    boolean isArmed(Due timer) {
        return context.rows().get(Tables.TIMERS, key(timer.deadline(), timer.object(), timer.ticket())) != null;
    }

    /**
     * Returns the next timers that are due; an empty list if none is left. The caller disarms them before the next
     * call.
     */
    List<Due> due() {
        if (context.now() < earliest) {
            return List.of();
        }
        Rows all = context.rows();
        Key to = Tables.TIMERS.key(context.now() + 1);
        Key from = first;
        List<View.Row<TimerRow>> rows = all.uncounted(() -> all.scan(Tables.TIMERS, from, to, MAX_FIRED_AT_ONCE));
        if (rows.isEmpty()) {
            first = from.compareTo(to) < 0 ? to : from;
            earliest = all.uncounted(() -> firstDeadline(all, to));
        } else {
            first = rows.get(0).key();
        }
        return rows.stream().map(row -> timer(row.key())).toList();
    }

    private static long firstDeadline(View view, Key from) {
        List<View.Row<TimerRow>> first =
                view.scan(Tables.TIMERS, from, Tables.TIMERS.key().afterPrefix(), 1);
        return first.isEmpty() ? NEVER : first.get(0).key().number(0);
    }

    private static Due timer(Key key) {
        return new Due(key.number(0), new ObjectId(key.number(1)), key.number(2));
    }

    private static Key key(long deadline, ObjectId object, long ticket) {
        return Tables.TIMERS.key(deadline, object.value(), ticket);
    }
}
