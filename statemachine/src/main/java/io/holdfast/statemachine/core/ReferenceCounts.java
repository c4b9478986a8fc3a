// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.values.ValueRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reference counts of objects. Each reference in a row counts, and so does each handle of a session. An object without
 * a name is deleted with its last reference.
 */
public final class ReferenceCounts {
    private final ApplyContext context;

    ReferenceCounts(ApplyContext context) {
        this.context = context;
    }

    /**
     * Returns why the current command cannot store the value: it refers to an object that does not exist, or to which
     * the user has no right. Returns null if the value can be stored.
     */
    public @Nullable CommandOutcome refusal(Value value) {
        for (ObjectId reference : ValueRules.references(value)) {
            Refusal refusal = refusal(reference);
            if (refusal == null) {
                refusal = context.access().referenceRefusal(reference);
            }
            if (refusal != null) {
                return new CommandOutcome.Refused(refusal);
            }
        }
        return null;
    }

    /** Returns whether a stored value refers to an object that a garbage collection deletes. */
    public boolean isDangling(Value value) {
        return ValueRules.references(value).stream().anyMatch(reference -> refusal(reference) != null);
    }

    /** Returns why no object can refer to this one; null if one can. */
    public @Nullable Refusal refusal(ObjectId object) {
        if (ObjectRegistry.find(context.rows(), object) == null) {
            return ObjectRegistry.missing(context.readContext(), object, null);
        }
        return context.garbage().isCondemned(object) ? ObjectRegistry.deleted(object) : null;
    }

    /** Returns whether a garbage collection has found the object unreachable, and is about to delete it. */
    public boolean isCondemned(ObjectId object) {
        return context.garbage().isCondemned(object);
    }

    /** Adds a reference to the object. */
    public void retain(ObjectId object) {
        ObjectRow row = ObjectRegistry.require(context.rows(), object);
        ObjectRow.Builder retained = row.toBuilder().setReferences(row.getReferences() + 1);
        context.access().stored(object, retained);
        context.write(Tables.OBJECTS, object, retained.build());
        context.garbage().reach(object);
    }

    /** Adds the references of a value that an object stores. */
    public void retainAll(Value value) {
        for (ObjectId reference : ValueRules.references(value)) {
            retain(reference);
        }
    }

    /** Removes a reference to the object. This may delete the object. */
    public void release(ObjectId object) {
        ObjectRow row = ObjectRegistry.require(context.rows(), object);
        update(object, row.toBuilder().setReferences(row.getReferences() - 1).build());
    }

    /** Removes the references of a value that an object does not store any more. This may delete objects. */
    public void releaseAll(Value value) {
        ValueRules.references(value).forEach(this::release);
    }

    /**
     * Removes a reference to the object, because that session has taken the value with the reference. If it was the
     * last reference, and the object has no name, the session gets a handle, as if it had created the object. A
     * shared session gets none, because it never ends and cannot drop a handle.
     */
    public void handOver(ObjectId object, SessionId taker) {
        ObjectRow row = ObjectRegistry.require(context.rows(), object);
        boolean isLast = row.getName().isEmpty() && row.getReferences() == 1;
        if (!isLast || context.garbage().isCondemned(object) || Sessions.isShared(context.rows(), taker)) {
            release(object);
            return;
        }
        context.handles().add(taker, object);
        context.garbage().reach(object);
    }

    /** Notes that a value moves within the object, maybe to a place that the garbage collector has traced before. */
    public void moved(ObjectId object, Value value) {
        ValueRules.references(value).forEach(reference -> context.garbage().moved(object, reference));
    }

    /** Notes that many values have moved within the object: the garbage collector must trace it from its beginning. */
    public void rearranged(ObjectId object) {
        context.garbage().traceAgain(object);
    }

    /** Notes that the outcome of a command refers to the objects, until its client has received it. */
    public void inTransit(List<ObjectId> references) {
        references.forEach(reference -> context.garbage().reach(reference));
    }

    /** Writes the row of an object, or deletes the object if it has neither a name nor references any more. */
    void update(ObjectId object, ObjectRow row) {
        if (!row.getName().isEmpty() || row.getReferences() > 0) {
            context.write(Tables.OBJECTS, object, row);
            return;
        }
        context.garbage().deleted(object);
        boolean mayHaveWaiters = context.machine(row.getKind()).destroy(context, object);
        SingleValue.abandon(context, object, row);
        context.rows().delete(Tables.OBJECTS, ObjectRegistry.key(object));
        if (mayHaveWaiters) {
            context.deferred().refuseWaiters(object, null);
        }
    }
}
