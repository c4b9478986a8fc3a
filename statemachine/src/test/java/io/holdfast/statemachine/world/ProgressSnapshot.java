// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import com.google.protobuf.MessageLite;
import io.holdfast.statemachine.dict.DictTables;
import io.holdfast.statemachine.list.ListTables;
import io.holdfast.statemachine.queue.QueueTables;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Rows at one position of an entry that show how far the kernel is with work that takes several entries. The model
 * never computes where an entry stops. It accepts every position that the rules allow.
 */
final class ProgressSnapshot {
    private final Supplier<View> source;

    /** Created at the first question, because most positions get none. */
    private @Nullable View view;

    /** Creates a snapshot of rows that do not change while the model reads the entry. */
    ProgressSnapshot(Supplier<View> source) {
        this.source = source;
    }

    private <R extends MessageLite> @Nullable R get(Table<R> table, Key key) {
        if (view == null) {
            view = source.get();
        }
        return view.get(table, key);
    }

    private <R extends MessageLite> @Nullable R get(Table<R> table, long... parts) {
        return get(table, table.key(parts));
    }

    /** Returns whether the command waits for any object. */
    boolean isParked(ModelWait wait) {
        return isParked(wait.session(), wait.sequence());
    }

    boolean isParked(long session, long sequence) {
        return get(Tables.PARKED, session, sequence) != null;
    }

    /**
     * Returns the number of elements that the command in progress has copied; null if no command to the list is in
     * progress.
     */
    @Nullable
    Long copied(long list) {
        var row = get(ListTables.LISTS, list);
        return row != null && row.hasWork() ? row.getWork().getSize() : null;
    }

    boolean exists(long object) {
        return get(Tables.OBJECTS, object) != null;
    }

    /** Returns whether the command waits for the same object as in the model. */
    boolean waits(ModelWait wait) {
        var waiter = get(Tables.PARKED, wait.session(), wait.sequence());
        return waiter != null && waiter.getObject() == wait.object();
    }

    boolean isArmed(WaitModel.Alarm alarm) {
        ModelWait wait = alarm.waiter();
        if (wait == null) {
            return get(Tables.TIMERS, alarm.deadline(), alarm.object(), alarm.ticket()) != null;
        }
        var waiter = get(Tables.PARKED, wait.session(), wait.sequence());
        return waiter != null
                && waiter.getObject() == alarm.object()
                && get(Tables.TIMERS, alarm.deadline(), alarm.object(), waiter.getTicket()) != null;
    }

    boolean holds(long session, long object) {
        return get(Tables.HOLDINGS, session, object) != null;
    }

    boolean hasHandle(long session, long object) {
        return get(Tables.HANDLES, session, object) != null;
    }

    boolean isDelivered(long contents, long session, long order) {
        return get(QueueTables.QUEUE_DELIVERIES, contents, session, order) != null;
    }

    /** Returns whether the outcome of the command is stored. */
    boolean isKept(long session, long sequence) {
        return get(Tables.REPLIES, session, sequence) != null;
    }

    /** Returns whether a row of DICT_ORDER or QUEUE_DELAYED exists. */
    boolean remains(Key row) {
        return row.startsWith(DictTables.DICT_ORDER.key())
                ? get(DictTables.DICT_ORDER, row) != null
                : get(QueueTables.QUEUE_DELAYED, row) != null;
    }

    boolean isEnding(long session) {
        return get(Tables.SESSION_ENDS, session) != null;
    }

    /** Returns whether the end of the session has stopped before its holding of that object. */
    boolean stopsBefore(long session, long object) {
        // The tables of waits and outcomes, which an end visits first, sort before the holdings.
        var end = get(Tables.SESSION_ENDS, session);
        return end != null && Key.of(end.getFrom()).compareTo(Tables.HOLDINGS.key(session, object)) <= 0;
    }

    boolean isServed(long object) {
        return get(Tables.SERVED, object) != null;
    }

    /** Returns the number of entries of the dict; null if it is deleted. */
    @Nullable
    Long dictSize(long object) {
        var row = get(DictTables.DICTS, object);
        return row == null ? null : row.getSize();
    }
}
