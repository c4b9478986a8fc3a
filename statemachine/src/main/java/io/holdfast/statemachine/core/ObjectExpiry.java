// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.ExpireObject;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.rows.NameRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Times to live of names. The row of an object with a deadline has a timer with the ticket {@link #TICKET}, which
 * deletes the name.
 */
public final class ObjectExpiry {
    /** Ticket of the timer. Kinds use 0, and no revision reaches this number. */
    static final long TICKET = Long.MAX_VALUE;

    private final ApplyContext context;

    ObjectExpiry(ApplyContext context) {
        this.context = context;
    }

    /** Sets, renews or removes the time to live of a name, and returns whether the name exists. */
    public CommandOutcome set(ExpireObject command) {
        if (context.version() < ClusterVersions.OBJECT_TTL) {
            return CommandOutcome.unsupported();
        }
        NameRow bound = context.rows().get(Tables.NAMES, Tables.NAMES.key(command.getName()));
        if (bound == null) {
            return CommandOutcome.decided(false);
        }
        ObjectId object = new ObjectId(bound.getObject());
        ObjectRow row = ObjectRegistry.require(context.rows(), object);
        CommandOutcome refusal =
                command.hasTtlNanos() ? refusal(command.getName(), row.getKind(), command.getTtlNanos()) : null;
        if (refusal != null) {
            return refusal;
        }
        ObjectRow.Builder changed = disarm(object, row.toBuilder());
        if (command.hasTtlNanos()) {
            arm(object, changed, command.getTtlNanos());
        }
        context.write(Tables.OBJECTS, object, changed.build());
        return CommandOutcome.decided(true);
    }

    /** Returns why an object of that kind cannot have this time to live; null if it can. */
    @Nullable
    CommandOutcome refusal(String name, Kind kind, long ttlNanos) {
        if (context.version() < ClusterVersions.OBJECT_TTL) {
            return CommandOutcome.unsupported();
        }
        if (ttlNanos <= 0) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "The time to live is out of range: " + Long.toUnsignedString(ttlNanos)
                            + ". Use 1 to 2^63-1 nanoseconds.");
        }
        return context.machine(kind).mayExpire()
                ? null
                : CommandOutcome.refused(
                        RefusalCode.INVALID_ARGUMENT,
                        "'" + name + "' is " + ObjectRegistry.withArticle(kind) + ", which cannot have a time to live:"
                                + " a new object with its name would grant again what is still held. For locks that"
                                + " leave nothing behind, use locks by key.");
    }

    /** Gives a row without a deadline one. The caller writes the row. */
    void arm(ObjectId object, ObjectRow.Builder row, long ttlNanos) {
        row.setDeadline(context.timers().deadlineIn(ttlNanos));
        context.timers().arm(row.getDeadline(), object, TICKET);
    }

    /** Removes the deadline of the row, if it has one. The caller writes the row. */
    ObjectRow.Builder disarm(ObjectId object, ObjectRow.Builder row) {
        if (row.getDeadline() != 0) {
            context.timers().disarm(row.getDeadline(), object, TICKET);
        }
        return row.clearDeadline();
    }

    /** Deletes the name whose time has passed, and with it the timer. */
    void onTimer(ObjectId object) {
        context.objects().delete(ObjectRegistry.require(context.rows(), object).getName());
    }

    /** Removes the deadline of an object whose timer met a fault and is gone. */
    void clearDeadline(ObjectId object) {
        ObjectRow row = ObjectRegistry.find(context.rows(), object);
        if (row != null) {
            context.write(
                    Tables.OBJECTS, object, row.toBuilder().clearDeadline().build());
        }
    }
}
