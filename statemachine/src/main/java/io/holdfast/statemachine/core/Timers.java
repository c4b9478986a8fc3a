// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.statemachine.rows.TimerRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Deadlines in log time, in the order in which they fire: by deadline, then object, then ticket. Every entry first
 * fires the timers that are due at its time. The timers of users are also listed by user, for {@link DueTimers}.
 */
public final class Timers {
    /** Deadline of a timer that is not armed. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int MAX_FIRED_AT_ONCE = 100;
    /** Units of work to search for the due timers of one user. */
    private static final int SEARCH_WORK = 8;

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

    /** The same for USER_TIMERS, by user, while timers are late. */
    private final Map<Long, Key> firstOfUser = new TreeMap<>();

    Timers(EntryContext context) {
        this.context = context;
    }

    /** Timer that is due: the timeout of a waiter or, with ticket 0, the object's own timer. */
    record Due(long deadline, ObjectId object, long ticket, long user) {}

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
     * Arms a timer of the object, for {@link Rows#user}.
     *
     * @param ticket the ticket of the waiter that times out; 0 for the object's own timer ({@link
     *     KindMachine#onTimer});
     *     or a revision that identifies a part of the object
     */
    public void arm(long deadline, ObjectId object, long ticket) {
        add(deadline, object, ticket, context.rows().user());
    }

    /** Arms a timer for the user of a session, whose wait or lease may begin with the command of another user. */
    public void arm(long deadline, ObjectId object, long ticket, long session) {
        add(deadline, object, ticket, Sessions.userOf(context.rows(), session));
    }

    private void add(long deadline, ObjectId object, long ticket, long user) {
        Rows rows = context.rows();
        Key key = key(deadline, object, ticket);
        TimerRow row = TimerRow.getDefaultInstance();
        if (user > 0 && context.version() >= ClusterVersions.FAIR_TIMERS) {
            Key ofUser = Tables.USER_TIMERS.key(user, deadline, object.value(), ticket);
            long work = rows.work();
            rows.insertUnread(Tables.USER_TIMERS, ofUser, row);
            rows.forgetWorkSince(work); // a transaction that was within its limit stays so
            firstOfUser.computeIfPresent(user, (same, bound) -> ofUser.compareTo(bound) < 0 ? ofUser : bound);
            row = TimerRow.newBuilder().setUser(user).build();
        }
        rows.insert(Tables.TIMERS, key, row);
        if (key.compareTo(first) < 0) {
            first = key;
        }
        if (deadline < earliest) {
            earliest = deadline;
        }
    }

    /** Removes a timer that is armed. */
    public void disarm(long deadline, ObjectId object, long ticket) {
        Rows rows = context.rows();
        Key key = key(deadline, object, ticket);
        long user = rows.require(Tables.TIMERS, key).getUser();
        rows.deleteUnread(Tables.TIMERS, key);
        if (user != 0) {
            long work = rows.work();
            rows.deleteUnread(Tables.USER_TIMERS, Tables.USER_TIMERS.key(user, deadline, object.value(), ticket));
            rows.forgetWorkSince(work);
        }
    }

    /** Removes the timer of a part that a sweep removes, unless it has fired since the part was left to the sweep. */
    public void disarmIfArmed(long deadline, ObjectId object, long ticket) {
        if (isArmed(new Due(deadline, object, ticket, 0))) {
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
            firstOfUser.clear();
            first = from.compareTo(to) < 0 ? to : from;
            earliest = all.uncounted(() -> firstDeadline(all, to));
        } else {
            first = rows.get(0).key();
        }
        return rows.stream()
                .map(row -> timer(row.key(), 0, row.row().getUser()))
                .toList();
    }

    /** Returns the same for one user, after {@link #due} has returned a timer in this entry. */
    List<Due> dueOf(long user) {
        Rows all = context.rows();
        Key ofAll = Tables.USER_TIMERS.key(user, first.number(0), first.number(1), first.number(2));
        Key own = firstOfUser.getOrDefault(user, ofAll);
        Key from = own.compareTo(ofAll) > 0 ? own : ofAll;
        Key end = Tables.USER_TIMERS.key(user, context.now() + 1);
        List<View.Row<TimerRow>> rows = all.uncounted(() -> all.scan(Tables.USER_TIMERS, from, end, MAX_FIRED_AT_ONCE));
        all.spend(SEARCH_WORK);
        firstOfUser.put(user, rows.isEmpty() ? end : rows.get(0).key());
        return rows.stream().map(row -> timer(row.key(), 1, user)).toList();
    }

    private static long firstDeadline(View view, Key from) {
        List<View.Row<TimerRow>> first =
                view.scan(Tables.TIMERS, from, Tables.TIMERS.key().afterPrefix(), 1);
        return first.isEmpty() ? NEVER : first.get(0).key().number(0);
    }

    private static Due timer(Key key, int at, long user) {
        return new Due(key.number(at), new ObjectId(key.number(at + 1)), key.number(at + 2), user);
    }

    private static Key key(long deadline, ObjectId object, long ticket) {
        return Tables.TIMERS.key(deadline, object.value(), ticket);
    }
}
