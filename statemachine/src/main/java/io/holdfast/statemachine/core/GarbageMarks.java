// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ObjectId;
import io.holdfast.statemachine.rows.GarbageMarkRow;
import io.holdfast.statemachine.rows.GarbagePendingRow;
import io.holdfast.statemachine.rows.GarbageRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Marks of the garbage collection that is running. An object without a mark is white. An object that was reached, and
 * waits in GC_PENDING to be traced, is grey. An object that was traced is black. GC_PENDING is a queue from head to
 * tail, so that no scan is necessary to find the next grey object.
 */
final class GarbageMarks {
    private final EntryContext context;

    GarbageMarks(EntryContext context) {
        this.context = context;
    }

    /** Returns the collection that is running; null if there is none. */
    @Nullable
    GarbageRow find() {
        return context.rows().get(Tables.GC, Tables.GC.key());
    }

    GarbageRow collection() {
        return context.rows().require(Tables.GC, Tables.GC.key());
    }

    void write(GarbageRow.Builder collection) {
        context.rows().update(Tables.GC, Tables.GC.key(), collection.build());
    }

    boolean isWhite(ObjectId object) {
        return context.rows().get(Tables.GC_MARKS, mark(object)) == null;
    }

    /** Makes a white object grey. */
    void reach(ObjectId object) {
        if (object.value() <= collection().getBegan() && isWhite(object)) {
            enqueue(object);
        }
    }

    /** Makes a grey or black object grey, to be traced from its beginning. */
    void traceAgain(ObjectId object) {
        GarbageMarkRow mark = context.rows().get(Tables.GC_MARKS, mark(object));
        if (mark == null) {
            return; // it will be traced from its beginning, if it is reached
        }
        if (mark.getPending() == 0) {
            enqueue(object);
        } else {
            pause(mark.getPending(), object, ByteString.EMPTY);
        }
    }

    private void enqueue(ObjectId object) {
        GarbageRow collection = collection();
        long place = collection.getTail() + 1;
        write(collection.toBuilder().setTail(place));
        GarbagePendingRow pending =
                GarbagePendingRow.newBuilder().setObject(object.value()).build();
        context.rows().insert(Tables.GC_PENDING, Tables.GC_PENDING.key(place), pending);
        GarbageMarkRow grey = GarbageMarkRow.newBuilder().setPending(place).build();
        context.rows().upsert(Tables.GC_MARKS, mark(object), grey);
    }

    /** Returns the grey object at that place of the queue; null if it was removed. */
    @Nullable
    GarbagePendingRow pending(long place) {
        return context.rows().get(Tables.GC_PENDING, Tables.GC_PENDING.key(place));
    }

    /** Keeps a grey object at its place, to be traced from that key. */
    void pause(long place, ObjectId object, ByteString from) {
        GarbagePendingRow rest = GarbagePendingRow.newBuilder()
                .setObject(object.value())
                .setFrom(from)
                .build();
        context.rows().update(Tables.GC_PENDING, Tables.GC_PENDING.key(place), rest);
    }

    /** Makes the grey object at that place black. */
    void finish(long place, ObjectId object) {
        context.rows().delete(Tables.GC_PENDING, Tables.GC_PENDING.key(place));
        context.rows().update(Tables.GC_MARKS, mark(object), GarbageMarkRow.getDefaultInstance());
    }

    /** Removes the mark of a deleted object, and returns whether the object was white. */
    boolean remove(ObjectId object) {
        GarbageMarkRow mark = context.rows().get(Tables.GC_MARKS, mark(object));
        if (mark == null) {
            return true;
        }
        context.rows().delete(Tables.GC_MARKS, mark(object));
        if (mark.getPending() != 0) {
            context.rows().delete(Tables.GC_PENDING, Tables.GC_PENDING.key(mark.getPending()));
        }
        return false;
    }

    private static Key mark(ObjectId object) {
        return Tables.GC_MARKS.key(object.value());
    }
}
