// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.EntryPut;
import io.holdfast.protocol.v1.EntryRemoved;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.ObjectChanged;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.statemachine.history.Batch;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import java.util.function.Consumer;

/**
 * Records the events of objects whose names have a feed. A machine reports each change, and needs no check of its own:
 * without feeds a report is one branch, and for other objects one read that counts as no work. A rollback removes the
 * events since its savepoint.
 */
public final class Events {
    /** Bytes of events per unit of work, as for the rows that an entry writes. */
    private static final int BYTES_PER_UNIT = 64;

    private final EntryContext context;
    private final Feeds feeds;

    /** Revision at the end of the last step. An answer or a watch may have reported it, so no further event has it. */
    private long sealed;
    /** Work for the events of the current command. It counts afterwards, so that no watcher changes its result. */
    private long unspent;
    /** Account of the history for the events of the current step. */
    private long account;

    Events(EntryContext context, Feeds feeds) {
        this.context = context;
        this.feeds = feeds;
    }

    /**
     * Reports a change of an object at the current revision. The caller must report it before it releases references,
     * which may delete the object.
     *
     * @param change sets the change in the event; it is called only if the object has a feed, and reads no rows
     */
    public void record(ObjectId object, Consumer<WatchEvent.Builder> change) {
        if (!feeds.isEmpty()) {
            ObjectRow row = context.rows().uncounted(() -> ObjectRegistry.find(context.rows(), object));
            if (row != null) {
                record(object, row.getName(), row.getKind(), change);
            }
        }
    }

    /** Reports a change of an object whose row does not have the name any more. */
    void record(ObjectId object, String name, Kind kind, Consumer<WatchEvent.Builder> change) {
        if (!feeds.covers(name)) {
            return;
        }
        WatchEvent.Builder builder = WatchEvent.newBuilder()
                .setRevision(Math.max(context.revision(), sealed + 1))
                .setName(name)
                .setObject(object.value())
                .setKind(kind);
        change.accept(builder);
        WatchEvent event = builder.build();
        List<WatchEvent> open = context.result().openEvents();
        if (event.hasChanged() && !open.isEmpty() && open.get(open.size() - 1).equals(event)) {
            return;
        }
        if (open.isEmpty() && context.version() >= ClusterVersions.FAIR_HISTORY) {
            account = context.rows().uncounted(() -> accountOf(name));
        }
        open.add(event);
        long work = 1L + event.getSerializedSize() / BYTES_PER_UNIT;
        if (context.isInCommand()) {
            unspent += work;
        } else {
            context.rows().spend(work); // at once, so that the budget bounds the batch
        }
    }

    /** Returns the user of the current command. Without one, the feed of the name decides. */
    private long accountOf(String name) {
        long user = context.isInCommand()
                ? context.rows()
                        .require(Tables.SESSIONS, Sessions.key(context.session()))
                        .getUser()
                : 0;
        return user > 0 ? user : feeds.accountOf(name);
    }

    /** Reports that the contents of an object have changed, for a kind whose events have no contents. */
    public void changed(ObjectId object) {
        record(object, event -> event.setChanged(ObjectChanged.getDefaultInstance()));
    }

    /** Reports that an entry was written. */
    public void put(ObjectId object, Value key, Value value) {
        if (areWanted()) { // code of the first JIT compiler calls into the JVM to create a lambda
            record(
                    object,
                    event -> event.setPut(EntryPut.newBuilder().setKey(key).setValue(value)));
        }
    }

    /** Reports that an entry was removed. */
    public void removed(ObjectId object, Value key, EntryRemoved.Cause cause) {
        record(
                object,
                event -> event.setRemoved(EntryRemoved.newBuilder().setKey(key).setCause(cause)));
    }

    /** Returns whether any name has a feed. If none has, a machine need not prepare an event. */
    public boolean areWanted() {
        return !feeds.isEmpty();
    }

    /**
     * Ends a step: an item, a timer or a deferred task. Its events become one batch. The caller has no savepoint.
     *
     * <p>A step without a revision of its own, such as a sweep, gets one here if it has events.
     */
    void seal() {
        List<WatchEvent> open = context.result().openEvents();
        if (!open.isEmpty()) {
            if (context.revision() == sealed) {
                context.nextRevision();
            }
            context.result().addBatch(Batch.of(open), account);
            open.clear();
        }
        context.rows().spend(unspent);
        unspent = 0;
        sealed = context.revision();
    }
}
