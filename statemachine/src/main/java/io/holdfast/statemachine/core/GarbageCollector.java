// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.statemachine.log.CollectGarbage;
import io.holdfast.statemachine.rows.GarbagePendingRow;
import io.holdfast.statemachine.rows.GarbageRow;
import io.holdfast.statemachine.rows.GarbageRow.Phase;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds unreachable objects that refer to each other, and releases their contents; then reference counting removes
 * them. An object is reachable if it has a name, if a session has a handle to it, if an outcome refers to it that the
 * client may not have received, or if a reachable object refers to it.
 *
 * <p>A collection does a few rows of its work at the end of every entry, and clients change the objects in between. It
 * marks objects as Dijkstra does: an object that begins to be referred to while objects are marked is reached as well
 * (<i>On-the-fly garbage collection: an exercise in cooperation</i>, 1978). So no object that was traced refers to an
 * unreached one. Once nothing is left to trace, an unreached object stays unreachable: it is {@link #isCondemned
 * condemned}, and no object can refer to it any more.
 */
final class GarbageCollector {
    /** Approximate units of work per row: it is read and marked, and so are the objects that it refers to. */
    private static final int ROW_WORK = 20;

    private final ApplyContext context;
    private final GarbageMarks marks;

    /** True if a collection may be running. It is not a part of the state and only saves reads. */
    private volatile boolean running = true;

    GarbageCollector(ApplyContext context) {
        this.context = context;
        this.marks = new GarbageMarks(context);
    }

    /** Returns whether a collection may be running. Any thread may call this. */
    boolean isRunning() {
        return running;
    }

    /** Begins a collection, unless one is running. */
    void begin(CollectGarbage command) {
        running = true;
        if (marks.find() == null) {
            GarbageRow collection = GarbageRow.newBuilder()
                    .setBegan(context.revision())
                    .setRowsAnEntry(Math.max(1, command.getRowsAnEntry()))
                    .setHead(1)
                    .build();
            context.rows().insert(Tables.GC, Tables.GC.key(), collection);
        }
    }

    // Changes of objects while a collection is running.

    /** Marks an object that begins to be referred to. */
    void reach(ObjectId object) {
        if (isMarking()) {
            marks.reach(object);
        }
    }

    /**
     * Marks an object whose reference moves within the object {@code holder}. If the holder is not reached yet, all of
     * it will be traced later.
     */
    void moved(ObjectId holder, ObjectId object) {
        GarbageRow collection = find();
        if (collection != null && !isUnreached(collection, holder)) {
            reach(object);
        }
    }

    /** Traces an object from its beginning, because many references have moved within it. */
    void traceAgain(ObjectId object) {
        if (isMarking()) {
            marks.traceAgain(object);
        }
    }

    private boolean isMarking() {
        GarbageRow collection = find();
        return collection != null && collection.getPhase().compareTo(Phase.TRACE) <= 0;
    }

    private @Nullable GarbageRow find() {
        return running ? context.rows().uncounted(marks::find) : null;
    }

    /**
     * Returns whether a collection has found that the object is unreachable: it will be removed, and nothing may refer
     * to it.
     */
    boolean isCondemned(ObjectId object) {
        GarbageRow collection = find();
        return collection != null && isReclaiming(collection) && isUnreached(collection, object);
    }

    private static boolean isReclaiming(GarbageRow collection) {
        return collection.getPhase() == Phase.RECLAIM || collection.getPhase() == Phase.SETTLE;
    }

    private boolean isUnreached(GarbageRow collection, ObjectId object) {
        return object.value() <= collection.getBegan() && marks.isWhite(object);
    }

    /** Removes the mark of an object that is deleted, for whatever reason. */
    void deleted(ObjectId object) {
        GarbageRow collection = find();
        if (collection == null) {
            return;
        }
        boolean white = marks.remove(object);
        if (white && isReclaiming(collection) && object.value() <= collection.getBegan()) {
            boolean counted = place(collection, Tables.OBJECTS).compareTo(Tables.OBJECTS.key(object.value())) > 0;
            marks.write(collection.toBuilder()
                    .setObjects(collection.getObjects() + (counted ? 0 : 1))
                    .setUnreached(collection.getUnreached() - (counted ? 1 : 0))
                    .setReclaimed(collection.getReclaimed() + 1));
        }
    }

    // The phases.

    /** Does this entry's share of the current phase. */
    void collect() {
        if (!running) {
            return;
        }
        GarbageRow collection = find();
        if (collection == null) {
            running = false;
            return;
        }
        int share = context.affordableRows(ROW_WORK, Math.max(1, collection.getRowsAnEntry()));
        if (!context.attempt("garbage collection", () -> collect(collection, share))) {
            // The references that could not be traced may be the only ones to some objects, so nothing more is removed.
            marks.write(enter(Phase.CLEAN, collection).setFailed(true));
        }
    }

    private void collect(GarbageRow collection, int share) {
        switch (collection.getPhase()) {
            case NAMES -> roots(Tables.NAMES, row -> row.row().getObject(), Phase.HANDLES, share);
            case HANDLES -> roots(Tables.HANDLES, row -> row.key().number(1), afterHandles(), share);
            case OUTCOMES -> outcomes(collection, share);
            case TRACE -> trace(share);
            case RECLAIM -> reclaim(collection, share);
            case SETTLE -> settle(collection);
            case CLEAN -> clean(collection, share);
            case UNRECOGNIZED ->
                throw new IllegalStateException("this version does not know the phase of the collection");
        }
    }

    private Phase afterHandles() {
        return context.isOfFirstRelease() ? Phase.TRACE : Phase.OUTCOMES; // its outcomes have no references
    }

    private <R extends MessageLite> void roots(
            Table<R> table, ToLongFunction<View.Row<R>> object, Phase next, int limit) {
        GarbageRow collection = marks.collection();
        List<View.Row<R>> rows =
                context.rows().scan(table, place(collection, table), table.key().afterPrefix(), limit);
        rows.forEach(row -> marks.reach(new ObjectId(object.applyAsLong(row))));
        marks.write(
                rows.size() < limit
                        ? enter(next, marks.collection())
                        : continueAfter(rows.get(limit - 1).key(), marks.collection()));
    }

    /** Marks the references of items that were taken from queues and may come back. No object holds them meanwhile. */
    private void outcomes(GarbageRow collection, int limit) {
        ReferencePage page = ReferencePage.of(
                context.rows(),
                Tables.REPLIES,
                Tables.REPLIES.key(),
                place(collection, Tables.REPLIES),
                limit,
                outcome -> ReturnableOutcomes.references(outcome.getDone().getReturnable()));
        page.references().forEach(marks::reach);
        Key next = page.next();
        marks.write(
                next == null
                        ? enter(Phase.TRACE, marks.collection())
                        : marks.collection().toBuilder().setPlace(next.toByteString()));
    }

    private void trace(int share) {
        int left = share;
        do {
            GarbageRow collection = marks.collection();
            long place = collection.getHead();
            if (place > collection.getTail()) {
                marks.write(enter(Phase.RECLAIM, collection));
                return;
            }
            GarbagePendingRow pending = marks.pending(place);
            left -= 1 + (pending == null ? 0 : trace(place, pending, left));
            if (marks.pending(place) == null) {
                marks.write(marks.collection().toBuilder().setHead(place + 1));
            }
        } while (left > 0 && context.mayContinue()); // few rows can be much work, if their values are large
    }

    /** Marks a page of the references of a grey object, and returns how much work that was. */
    private int trace(long place, GarbagePendingRow pending, int limit) {
        ObjectId object = new ObjectId(pending.getObject());
        ObjectRow row = ObjectRegistry.require(context.rows(), object);
        Key from = pending.getFrom().isEmpty() ? null : Key.of(pending.getFrom());
        if (from == null) {
            SingleValue.references(context.rows(), object, row).forEach(marks::reach);
        }
        ReferencePage page = context.machine(row.getKind()).trace(context.rows(), object, from, limit);
        page.references().forEach(marks::reach);
        Key next = page.next();
        if (next == null) {
            marks.finish(place, object);
        } else {
            marks.pause(place, object, next.toByteString());
        }
        return page.rows() + page.references().size();
    }

    private void reclaim(GarbageRow collection, int limit) {
        Key end = Tables.OBJECTS.key(collection.getBegan()).next();
        List<View.Row<ObjectRow>> rows =
                context.rows().scan(Tables.OBJECTS, place(collection, Tables.OBJECTS), end, limit);
        for (View.Row<ObjectRow> row : rows) {
            ObjectId object = new ObjectId(row.key().number(0));
            GarbageRow.Builder seen = continueAfter(row.key(), marks.collection());
            marks.write(seen.setObjects(seen.getObjects() + 1));
            if (ObjectRegistry.find(context.rows(), object) != null && isUnreached(marks.collection(), object)) {
                marks.write(seen.setUnreached(seen.getUnreached() + 1));
                context.nextRevision(); // the new contents of the object get a number of their own
                context.machine(row.row().getKind()).releaseContents(context, object);
                if (context.version() >= ClusterVersions.ANY_VALUES && !context.mayContinue()) {
                    return; // a Value moves its content, which may be large
                }
            }
        }
        if (rows.size() < limit) {
            marks.write(marks.collection().toBuilder().setPhase(Phase.SETTLE));
        }
    }

    /**
     * Waits until the released contents are swept, and the waiting commands of deleted objects are refused. With them
     * the last references go, and the objects are deleted.
     */
    private void settle(GarbageRow collection) {
        if (collection.getUnreached() == 0
                || (context.sweeps().isEmpty()
                        && context.rows()
                                .scan(Tables.SERVED, Tables.SERVED.key(), 1)
                                .isEmpty())) {
            marks.write(enter(Phase.CLEAN, collection));
        }
    }

    private void clean(GarbageRow collection, int limit) {
        long place = collection.getHead(); // only a failed collection has grey objects left
        for (; place <= collection.getTail() && place - collection.getHead() < limit; place++) {
            if (marks.pending(place) != null) {
                context.rows().delete(Tables.GC_PENDING, Tables.GC_PENDING.key(place));
            }
        }
        Key end = Tables.GC_MARKS.key().afterPrefix();
        List<? extends View.Row<?>> rows =
                context.rows().scan(Tables.GC_MARKS, place(collection, Tables.GC_MARKS), end, limit);
        rows.forEach(row -> context.rows().delete(Tables.GC_MARKS, row.key()));
        if (rows.size() == limit) {
            marks.write(continueAfter(rows.get(limit - 1).key(), collection).setHead(place));
        } else if (place <= collection.getTail()) {
            marks.write(collection.toBuilder().setHead(place));
        } else {
            context.rows().delete(Tables.GC, Tables.GC.key());
            context.result()
                    .setCollected(new ApplyResult.CollectionResult(
                            collection.getObjects(), collection.getReclaimed(), collection.getFailed()));
        }
    }

    /** Returns the key from which the phase continues in its table. */
    private static Key place(GarbageRow collection, Table<?> table) {
        return collection.getPlace().isEmpty() ? table.key() : Key.of(collection.getPlace());
    }

    private static GarbageRow.Builder continueAfter(Key key, GarbageRow collection) {
        return collection.toBuilder().setPlace(key.next().toByteString());
    }

    private static GarbageRow.Builder enter(Phase phase, GarbageRow collection) {
        return collection.toBuilder().setPhase(phase).clearPlace();
    }
}
