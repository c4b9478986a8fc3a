// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.NullValue;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.ValueRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Values of which an object has at most one. They have rows of their own, because the row of the object is written for
 * each new reference to it. A sweep removes them, so that a long chain of objects is not deleted in one entry.
 */
public enum SingleValue {
    /** Attachment in the parameters. */
    ATTACHMENT(1),
    /** Content of a Value with the typecode {@link #ANY}. */
    CONTENT(2);

    /** Typecode of a Value that stores any value. */
    public static final String ANY = "O";

    private final long slot;

    SingleValue(long slot) {
        this.slot = slot;
    }

    /** Returns why the current command cannot store the value; null if it can. */
    public @Nullable CommandOutcome refusal(ApplyContext context, Value value) {
        if (this == ATTACHMENT && value.getSerializedSize() > Limits.ATTACHMENT_BYTES) {
            return CommandOutcome.tooLarge(
                    "attachment-bytes",
                    "The attachment has " + value.getSerializedSize() + " bytes; the limit is "
                            + Limits.ATTACHMENT_BYTES + ". Store it in an object, and attach a reference.");
        }
        String problem = ValueRules.problem(value);
        return problem != null
                ? CommandOutcome.malformed(problem)
                : context.references().refusal(value);
    }

    /** Returns the value of an object that has one. */
    public Value of(View view, ObjectId object) {
        return view.require(Tables.SINGLE_VALUES, Tables.SINGLE_VALUES.key(object.value(), slot))
                .getValue();
    }

    /** Stores the value, and adds its references. The caller releases those of the previous one. */
    public void store(ApplyContext context, ObjectId object, Value value) {
        context.references().retainAll(value);
        write(context, object.value(), value);
    }

    /** Replaces the value by null, and leaves its references to a sweep. It needs a revision of its own. */
    public void clear(ApplyContext context, ObjectId object) {
        write(context, context.revision(), of(context.rows(), object));
        context.sweeps().add(Contents.SINGLE_VALUES, context.revision());
        write(
                context,
                object.value(),
                Value.newBuilder().setNull(NullValue.NULL_VALUE).build());
    }

    private void write(ApplyContext context, long number, Value value) {
        ValueRow row = ValueRow.newBuilder().setValue(value).build();
        context.rows().upsert(Tables.SINGLE_VALUES, Tables.SINGLE_VALUES.key(number, slot), row);
    }

    private boolean isIn(ObjectRow row) {
        return this == ATTACHMENT
                ? row.getAttached()
                : row.getParameters().getValue().getTypecode().equals(ANY);
    }

    /** Returns the references in the single values of an object. */
    static List<ObjectId> references(View view, ObjectId object, ObjectRow row) {
        return Stream.of(values())
                .filter(single -> single.isIn(row))
                .flatMap(single -> ValueRules.references(single.of(view, object)).stream())
                .toList();
    }

    /** Leaves the single values of a deleted object to a sweep. */
    static void abandon(ApplyContext context, ObjectId object, ObjectRow row) {
        if (ATTACHMENT.isIn(row) || CONTENT.isIn(row)) {
            context.sweeps().add(Contents.SINGLE_VALUES, object.value());
        }
    }
}
