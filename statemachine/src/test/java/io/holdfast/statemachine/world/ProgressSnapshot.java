// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.KeyScan;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Rows at one position of an entry that show how far the kernel is with work that takes several entries. The model
 * never computes where an entry stops. It accepts every position that the rules allow.
 */
final class ProgressSnapshot {
    private final Map<RecordingStore.Reply, Waiter> parked = new HashMap<>();
    private final Map<Long, Long> dictSizes = new HashMap<>();
    private final List<Key> timers;
    private final List<Key> holdings;
    private final List<Key> handles;
    private final List<Key> deliveries;
    private final List<Key> outcomes;
    private final List<Key> entriesAndDelays = new ArrayList<>();
    /** Key from which the end of each ending session continues. */
    private final Map<Long, Key> ends = new HashMap<>();

    private final List<Key> served;
    private final List<Key> objects;
    private final Map<Long, Long> listWorks = new HashMap<>();

    /** Key of a waiter. */
    private record Waiter(long object, long ticket) {}

    ProgressSnapshot(View view) {
        view.scan(Tables.PARKED, Tables.PARKED.key(), Integer.MAX_VALUE)
                .forEach(row -> parked.put(
                        new RecordingStore.Reply(row.key().number(0), row.key().number(1)),
                        new Waiter(row.row().getObject(), row.row().getTicket())));
        view.scan(Tables.DICTS, Tables.DICTS.key(), Integer.MAX_VALUE)
                .forEach(row -> dictSizes.put(row.key().number(0), row.row().getSize()));
        timers = KeyScan.keys(view, Tables.TIMERS);
        holdings = KeyScan.keys(view, Tables.HOLDINGS);
        handles = KeyScan.keys(view, Tables.HANDLES);
        deliveries = KeyScan.keys(view, Tables.QUEUE_DELIVERIES);
        outcomes = KeyScan.keys(view, Tables.REPLIES);
        entriesAndDelays.addAll(KeyScan.keys(view, Tables.DICT_ORDER));
        entriesAndDelays.addAll(KeyScan.keys(view, Tables.QUEUE_DELAYED));
        view.scan(Tables.SESSION_ENDS, Tables.SESSION_ENDS.key(), Integer.MAX_VALUE)
                .forEach(row -> ends.put(row.key().number(0), Key.of(row.row().getFrom())));
        served = KeyScan.keys(view, Tables.SERVED);
        objects = KeyScan.keys(view, Tables.OBJECTS);
        view.scan(Tables.LISTS, Tables.LISTS.key(), Integer.MAX_VALUE).stream()
                .filter(row -> row.row().hasWork())
                .forEach(row ->
                        listWorks.put(row.key().number(0), row.row().getWork().getSize()));
    }

    private static boolean contains(List<Key> sorted, Key key) {
        return Collections.binarySearch(sorted, key) >= 0;
    }

    /** Returns whether the command waits for any object. */
    boolean isParked(ModelWait wait) {
        return isParked(wait.session(), wait.sequence());
    }

    boolean isParked(long session, long sequence) {
        return parked.containsKey(new RecordingStore.Reply(session, sequence));
    }

    /**
     * Returns the number of elements that the command in progress has copied; null if no command to the list is in
     * progress.
     */
    @Nullable
    Long copied(long list) {
        return listWorks.get(list);
    }

    boolean exists(long object) {
        return contains(objects, Tables.OBJECTS.key(object));
    }

    /** Returns whether the command waits for the same object as in the model. */
    boolean waits(ModelWait wait) {
        Waiter waiter = parked.get(new RecordingStore.Reply(wait.session(), wait.sequence()));
        return waiter != null && waiter.object() == wait.object();
    }

    boolean isArmed(WaitModel.Alarm alarm) {
        ModelWait wait = alarm.waiter();
        Waiter waiter = wait == null
                ? new Waiter(alarm.object(), alarm.ticket())
                : parked.get(new RecordingStore.Reply(wait.session(), wait.sequence()));
        return waiter != null
                && waiter.object() == alarm.object()
                && contains(timers, Tables.TIMERS.key(alarm.deadline(), alarm.object(), waiter.ticket()));
    }

    boolean holds(long session, long object) {
        return contains(holdings, Tables.HOLDINGS.key(session, object));
    }

    boolean hasHandle(long session, long object) {
        return contains(handles, Tables.HANDLES.key(session, object));
    }

    boolean isDelivered(long contents, long session, long order) {
        return contains(deliveries, Tables.QUEUE_DELIVERIES.key(contents, session, order));
    }

    /** Returns whether the outcome of the command is stored. */
    boolean isKept(long session, long sequence) {
        return contains(outcomes, Tables.REPLIES.key(session, sequence));
    }

    /** Returns whether a row of DICT_ORDER or QUEUE_DELAYED exists. */
    boolean remains(Key row) {
        return contains(entriesAndDelays, row);
    }

    boolean isEnding(long session) {
        return ends.containsKey(session);
    }

    /** Returns whether the end of the session has stopped before its holding of that object. */
    boolean stopsBefore(long session, long object) {
        // The tables of waits and outcomes, which an end visits first, sort before the holdings.
        return isEnding(session) && ends.get(session).compareTo(Tables.HOLDINGS.key(session, object)) <= 0;
    }

    boolean isServed(long object) {
        return contains(served, Tables.SERVED.key(object));
    }

    /** Returns the number of entries of the dict; null if it is deleted. */
    @Nullable
    Long dictSize(long object) {
        return dictSizes.get(object);
    }
}
