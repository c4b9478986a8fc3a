// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Base of the machines of all kinds. Each object has one <i>head row</i>, under its id in the table of its kind. The
 * base loads that row, refuses a missing object, parks commands and writes, so that a machine contains only its rules.
 *
 * <p>Each method counts its reads and writes as work. So a machine may not add or omit a call within a cluster version.
 *
 * @param <R> the type of the head row
 * @param <C> the type of the commands
 */
public abstract class TypedMachine<R extends MessageLite, C> implements KindMachine {
    private final Kind kind;
    private final Table<R> table;
    private final List<Table<?>> tables;
    private final ToLongFunction<C> objectOf;

    protected TypedMachine(Kind kind, Table<R> table, ToLongFunction<C> objectOf, Table<?>... further) {
        this.tables =
                Stream.concat(Stream.<Table<?>>of(table), Stream.of(further)).toList();
        this.kind = kind;
        this.table = table;
        this.objectOf = objectOf;
    }

    @Override
    public final List<Table<?>> tables() {
        return tables;
    }

    /** Applies a command, or refuses it if its object does not exist or is of another kind. */
    public final CommandOutcome apply(ApplyContext context, C command) {
        ObjectId object = new ObjectId(objectOf.applyAsLong(command));
        R row = context.rows().get(table, table.key(object.value()));
        return row == null ? context.objects().missing(object, kind) : apply(context, object, row, command);
    }

    /** Applies a command to an existing object: refuses, then decides, then writes. */
    protected abstract CommandOutcome apply(ApplyContext context, ObjectId object, R row, C command);

    /** Answers a query from the head row, or refuses it if the object does not exist or is of another kind. */
    protected final Answer.Builder answer(ReadContext context, long object, Function<R, Answer.Builder> rules) {
        R row = context.view().get(table, table.key(object));
        return row == null
                ? Answer.newBuilder().setRefused(ObjectRegistry.missing(context, new ObjectId(object), kind))
                : rules.apply(row);
    }

    @Override
    public final void inspect(ReadContext context, ObjectId object, Inspection.Builder inspection) {
        inspect(context, object, require(context.view(), object), inspection);
    }

    /** Adds the state of the object to the inspection. */
    protected abstract void inspect(ReadContext context, ObjectId object, R row, Inspection.Builder inspection);

    /**
     * Lets the current command wait, as {@link WaiterQueues#await} does, and writes the head row if it waits.
     *
     * @param withWaiters returns the head row with the longer queue
     */
    protected final CommandOutcome park(
            ApplyContext context,
            ObjectId object,
            WaitQueue queue,
            WaiterRow.Builder waiter,
            Timeout timeout,
            Function<WaitQueue, R> withWaiters) {
        return context.waiters()
                .await(object, queue, waiter, timeout, longer -> write(context, object, withWaiters.apply(longer)));
    }

    /** Returns the head row of an existing object. */
    protected final R require(View view, ObjectId object) {
        return view.require(table, table.key(object.value()));
    }

    /** Adds the head row of a new object. */
    protected final void insert(ApplyContext context, ObjectId object, R row) {
        context.rows().insert(table, table.key(object.value()), row);
    }

    /** Replaces the head row. */
    protected void write(ApplyContext context, ObjectId object, R row) {
        context.write(table, object, row);
    }

    /** Removes the head row of an object that is deleted. */
    protected final void delete(ApplyContext context, ObjectId object) {
        context.rows().delete(table, table.key(object.value()));
    }
}
