// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.DictBinding;
import io.holdfast.protocol.v1.EntriesCleared;
import io.holdfast.protocol.v1.EntryRemoved;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.Timers;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictExpiryRow;
import io.holdfast.statemachine.rows.DictOrderRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import io.holdfast.statemachine.values.ValueWeight;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Changes one dict while a command is applied. It keeps the rows of the entries, the size, the timer and the references
 * consistent.
 *
 * <p>The dict has one timer, which fires at the first deadline of an entry or earlier. An entry that is removed or
 * replaced does not change the timer, so the dict may find no expired entry when it fires, and arm it again.
 */
final class DictEditor {
    /**
     * Maximum number of entries that expire with one log entry: a million with the same deadline must not stop the
     * cluster.
     */
    private static final int EXPIRED_AT_ONCE = 1_000;
    /** Approximate units of work to remove an expired entry. */
    private static final int ENTRY_WORK = 30;

    private final ApplyContext context;
    private final Table<DictRow> heads;
    private final ObjectId object;
    /** References of removed and replaced values, to be released. */
    private final List<ObjectId> released = new ArrayList<>();

    private DictRow dict;

    /** Latest result of {@link #entryKey}. Most commands read an entry, and then write it. */
    private @Nullable EntryKey latest;

    private record EntryKey(long contents, Value key, Key row) {}

    DictEditor(ApplyContext context, ObjectId object, DictRow dict) {
        this(context, DictTables.DICTS, object, dict);
    }

    /** Creates an editor for an object whose head row is in this table. */
    DictEditor(ApplyContext context, Table<DictRow> heads, ObjectId object, DictRow dict) {
        this.context = context;
        this.heads = heads;
        this.object = object;
        this.dict = dict;
    }

    /** Returns the row of the dict, with the changes so far. */
    DictRow row() {
        return dict;
    }

    /** Returns the entry of the key; null if there is none. */
    @Nullable
    DictEntryRow find(Value key) {
        return context.rows().get(DictTables.DICT_ENTRIES, entryKey(stored(key)));
    }

    private Value stored(Value key) {
        return DictKeys.stored(context.rows(), dict, key);
    }

    /**
     * Writes an entry. An existing entry keeps its place in the order, a new one becomes the last.
     *
     * @param ttl time to live in nanoseconds; 0 for an entry that does not expire
     * @param binding the binding to the current session; null for an entry that outlives it
     * @param previous the result of {@link #find}
     */
    void put(Value given, Value value, long ttl, @Nullable DictBinding binding, @Nullable DictEntryRow previous) {
        Value key = stored(given);
        context.references().retainAll(value);
        DictEntryRow entry = DictEntryRow.newBuilder()
                .setOrder(previous == null ? dict.getLastOrder() + 1 : previous.getOrder())
                .setValue(value)
                .setRevision(context.version() >= ClusterVersions.TRANSACTIONS ? context.revision() : 0)
                .setDeadline(ttl == 0 ? 0 : context.timers().deadlineIn(ttl))
                .setKeyFingerprint(previous == null ? key.getFingerprint() : previous.getKeyFingerprint())
                .setOriginalBytes(
                        Math.max(key.getOriginal().size(), previous == null ? 0 : previous.getOriginalBytes()))
                .setSession(binding == null ? 0 : context.session().value())
                .setTag(binding == null ? 0 : binding.getTag())
                .build();
        if (previous == null) {
            append(key, entry);
        } else {
            context.rows().upsert(DictTables.DICT_ENTRIES, entryKey(key), entry);
            unbind(previous);
            removeExpiry(previous);
            releaseLater(previous);
        }
        if (entry.getDeadline() != 0) {
            addExpiry(key, entry);
        }
        if (binding != null) {
            write(bindings().add(dict, key, entry));
        }
        context.events().put(object, key, value);
    }

    private void append(Value key, DictEntryRow entry) {
        context.rows().insertUnread(DictTables.DICT_ENTRIES, entryKey(key), entry); // the caller has searched for it
        if (Fingerprints.isIn(key)) {
            context.rows()
                    .insert(
                            DictTables.DICT_ENTRIES,
                            DictKeys.alias(dict.getContents(), key.getFingerprint()),
                            DictEntryRow.newBuilder().setValue(key).build());
        }
        context.rows()
                .insertUnread( // the order is new
                        DictTables.DICT_ORDER,
                        DictTables.DICT_ORDER.key(dict.getContents(), entry.getOrder()),
                        DictOrderRow.newBuilder().setKey(key).build());
        if (dict.getSorted()) {
            dict = SortedKeys.including(dict, key);
        }
        write(dict.toBuilder()
                .setSize(dict.getSize() + 1)
                .setLastOrder(entry.getOrder())
                .setOrderBound(entry.getOrder())
                .build());
    }

    /** Removes an entry that {@link #find} has returned. */
    void remove(Value key, DictEntryRow previous) {
        remove(key, previous, EntryRemoved.Cause.COMMAND);
    }

    private void remove(Value given, DictEntryRow previous, EntryRemoved.Cause cause) {
        Value key = stored(given);
        context.rows().delete(new View.Row<>(entryKey(key), previous));
        context.events().removed(object, key, cause);
        if (!previous.getKeyFingerprint().isEmpty()) {
            context.rows()
                    .delete(DictTables.DICT_ENTRIES, DictKeys.alias(dict.getContents(), previous.getKeyFingerprint()));
        }
        context.rows()
                .deleteUnread(
                        DictTables.DICT_ORDER, DictTables.DICT_ORDER.key(dict.getContents(), previous.getOrder()));
        removeExpiry(previous);
        releaseLater(previous);
        unbind(previous);
        boolean wasLast = previous.getOrder() == dict.getOrderBound();
        write(dict.toBuilder()
                .setSize(dict.getSize() - 1)
                .setOrderBound(wasLast ? previous.getOrder() - 1 : dict.getOrderBound())
                .build());
    }

    /** Removes the last entry, or the first one of a sorted dict, and returns it; null if the dict is empty. */
    @Nullable
    MapEntry pop(boolean isFirst) {
        if (dict.getSize() == 0) {
            return null;
        }
        Value key = dict.getSorted() ? SortedKeys.outermost(context.rows(), dict, isFirst) : lastInserted();
        DictEntryRow entry = context.rows().require(DictTables.DICT_ENTRIES, entryKey(key));
        dict = dict.getSorted()
                ? SortedKeys.narrowed(dict, key, isFirst)
                : dict.toBuilder().setOrderBound(entry.getOrder()).build();
        remove(key, entry);
        return MapEntry.newBuilder().setKey(key).setValue(entry.getValue()).build();
    }

    private Value lastInserted() {
        Key from = DictTables.DICT_ORDER.key(dict.getContents());
        Key to = DictTables.DICT_ORDER.key(dict.getContents(), dict.getOrderBound() + 1);
        View.Row<DictOrderRow> last = context.rows().last(DictTables.DICT_ORDER, from, to);
        if (last == null) {
            throw new IllegalStateException("the " + object + " has entries, but DICT_ORDER has no row");
        }
        return last.row().getKey();
    }

    /** Removes all entries. Later entries of the log remove their rows. */
    void clear() {
        if (dict.getSize() == 0) {
            return;
        }
        abandon();
        write(DictRow.newBuilder()
                .setContents(context.revision())
                .setLastOrder(dict.getLastOrder())
                .setHolders(dict.getHolders())
                .setSorted(dict.getSorted())
                .build());
        context.events().record(object, event -> event.setCleared(EntriesCleared.getDefaultInstance()));
    }

    /**
     * Leaves the rows of all entries to later entries of the log, and disarms the timer. The caller writes the dict's
     * row.
     */
    void abandon() {
        if (dict.getBound() > 0) {
            context.sweeps().add(Contents.DICT_BINDINGS, dict.getContents());
        }
        context.sweeps().add(Contents.DICT, dict.getContents());
        arm(0);
    }

    private void releaseLater(DictEntryRow entry) {
        released.addAll(ValueRules.references(entry.getValue()));
    }

    /**
     * Releases the references of removed and replaced entries. This is the last step of a command: another entry may
     * have taken up such a reference since, and the release may delete the dict itself.
     */
    void releaseReferences() {
        for (ObjectId reference : released) {
            context.references().release(reference);
        }
        released.clear();
    }

    /** Keeps the references of removed and replaced entries, because the command was rolled back. */
    void keepReferences() {
        released.clear();
    }

    // Bindings.

    private DictBindings bindings() {
        return new DictBindings(context, object);
    }

    private void unbind(DictEntryRow entry) {
        if (entry.getSession() != 0) {
            write(bindings().remove(dict, entry));
        }
    }

    /** Returns why the current session may not bind entries of this dict; null if it may. */
    @Nullable
    CommandOutcome bindingRefusal() {
        return context.sessions().holdingRefusal(object);
    }

    /** Removes the entries of an ending session, as long as there is work left, and returns whether none is left. */
    boolean removeBound(SessionId session) {
        long weight = 0;
        while (bindings().isHolder(session)) {
            List<Value> keys = bindings().first(dict, session);
            if (keys.isEmpty()) { // the dict was cleared
                write(bindings().removeHolder(dict, session));
            }
            for (Value key : keys) {
                DictEntryRow entry = context.rows().require(DictTables.DICT_ENTRIES, entryKey(key));
                long deadline = bindings().keptUntil(entry);
                if (deadline == 0) {
                    remove(key, entry, EntryRemoved.Cause.SESSION);
                } else {
                    keep(key, entry, deadline);
                }
                weight += ValueWeight.moved(entry.getValue());
                if (weight >= Limits.PAGE_BYTES || !context.mayContinue()) {
                    return !bindings().isHolder(session);
                }
            }
        }
        return true;
    }

    /** Replaces the session of an entry by a deadline. This is no write, so it has no event. */
    private void keep(Value key, DictEntryRow bound, long deadline) {
        DictEntryRow kept =
                bound.toBuilder().clearSession().setDeadline(deadline).build();
        context.rows().upsert(DictTables.DICT_ENTRIES, entryKey(key), kept);
        unbind(bound);
        removeExpiry(bound);
        addExpiry(key, kept);
    }

    // Expiry.

    private void addExpiry(Value key, DictEntryRow entry) {
        context.rows()
                .upsert(
                        DictTables.DICT_EXPIRIES,
                        expiryKey(dict.getContents(), entry),
                        DictExpiryRow.newBuilder().setKey(key).build());
        if (dict.getAlarm() == 0 || entry.getDeadline() < dict.getAlarm()) {
            arm(entry.getDeadline());
        }
    }

    private void removeExpiry(DictEntryRow entry) {
        if (entry.getDeadline() != 0) {
            context.rows().deleteUnread(DictTables.DICT_EXPIRIES, expiryKey(dict.getContents(), entry));
        }
    }

    /** Removes expired entries after the timer has fired, and arms the timer for the others. */
    void expire() {
        write(dict.toBuilder().clearAlarm().build());
        long contents = dict.getContents();
        Key from = DictTables.DICT_EXPIRIES.key(contents, dict.getExpiredTo());
        Key to = DictTables.DICT_EXPIRIES.key(contents, context.now() + 1);
        long weight = 0;
        for (View.Row<DictExpiryRow> due : due(from, to)) {
            Value key = due.row().getKey();
            DictEntryRow entry = context.rows().require(DictTables.DICT_ENTRIES, entryKey(key));
            remove(key, entry, EntryRemoved.Cause.EXPIRY);
            weight += ValueWeight.moved(entry.getValue());
            if (weight >= Limits.PAGE_BYTES && context.version() >= ClusterVersions.VALUE_WEIGHTS) {
                break;
            }
        }
        Key end = DictTables.DICT_EXPIRIES.key(contents).afterPrefix();
        List<View.Row<DictExpiryRow>> next = context.rows().scan(DictTables.DICT_EXPIRIES, from, end, 1);
        long deadline = next.isEmpty() ? Timers.NEVER : next.get(0).key().number(1);
        write(dict.toBuilder()
                .setExpiredTo(Math.min(deadline, context.now() + 1))
                .build());
        if (!next.isEmpty()) {
            arm(Math.max(deadline, context.now() + 1));
        }
    }

    /** Returns the next expired keys. Their bytes are bounded too, because a large key costs as much as many rows. */
    private List<View.Row<DictExpiryRow>> due(Key from, Key to) {
        return context.rows()
                .scan(
                        DictTables.DICT_EXPIRIES,
                        from,
                        to,
                        context.affordableRows(ENTRY_WORK, EXPIRED_AT_ONCE),
                        context.isOfFirstRelease() ? Long.MAX_VALUE : Limits.KEY_BYTES);
    }

    /** Replaces the timer; 0 disarms it. */
    private void arm(long deadline) {
        if (dict.getAlarm() != 0) {
            context.timers().disarm(dict.getAlarm(), object, 0);
        }
        if (deadline != 0) {
            context.timers().arm(deadline, object, 0);
        }
        write(dict.toBuilder().setAlarm(deadline).build());
    }

    private void write(DictRow row) {
        dict = row;
        context.rows().upsert(heads, heads.key(object.value()), row);
    }

    @SuppressWarnings("ReferenceEquality") // a comparison of the contents would cost as much as it saves
    private Key entryKey(Value key) {
        if (latest == null || latest.key != key || latest.contents != dict.getContents()) {
            latest = new EntryKey(dict.getContents(), key, DictKeys.entry(dict, key));
        }
        return latest.row;
    }

    private static Key expiryKey(long contents, DictEntryRow entry) {
        return DictTables.DICT_EXPIRIES.key(contents, entry.getDeadline(), entry.getOrder());
    }
}
