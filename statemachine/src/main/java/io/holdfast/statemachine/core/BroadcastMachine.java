// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Table;
import java.util.function.ToLongFunction;

/**
 * Base of the kinds whose waiters one command wakes together, such as Event.
 *
 * <p>The command decides the outcome of all current waiters at once. If there are many, later entries complete the
 * rest. A woken waiter succeeds even if the object changes, or its wait times out or is cancelled meanwhile.
 */
public abstract class BroadcastMachine<R extends MessageLite, C> extends TypedMachine<R, C> {
    protected BroadcastMachine(Kind kind, Table<R> table, ToLongFunction<C> objectOf) {
        super(kind, table, objectOf);
    }

    protected abstract WaitQueue waiters(R row);

    protected abstract R withWaiters(R row, WaitQueue waiters);

    /** Returns the greatest ticket that is woken: the revision of the last command that woke waiters. */
    protected abstract long wokenTo(R row);

    /** Lets the current command wait until it is woken. */
    protected final CommandOutcome park(ApplyContext context, ObjectId object, R row, long tag, Timeout timeout) {
        WaiterRow.Builder waiter = WaiterRow.newBuilder().setTag(tag);
        return park(context, object, waiters(row), waiter, timeout, longer -> withWaiters(row, longer));
    }

    /** Completes woken waiters within the budget of the entry, and returns the row with the remaining ones. */
    protected final R completeWoken(ApplyContext context, ObjectId object, R row) {
        if (waiters(row).getLength() > 0 && !context.mayServe(object)) {
            return row;
        }
        WaitQueue rest = waiters(row);
        Waiter next = context.waiters().first(object, rest);
        while (next != null && isWoken(row, next)) {
            rest = context.waiters().grant(rest, next, CommandOutcome.acknowledged());
            next = context.waiters().first(object, rest);
            if (next != null && isWoken(row, next) && !context.mayContinue()) {
                context.serveLater(object);
                break;
            }
        }
        return withWaiters(row, rest);
    }

    private boolean isWoken(R row, Waiter waiter) {
        return waiter.ticket() <= wokenTo(row);
    }

    @Override
    public final void serveWaiters(ApplyContext context, ObjectId object) {
        write(context, object, completeWoken(context, object, require(context.rows(), object)));
    }

    @Override
    public final void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        R row = require(context.rows(), waiter.object());
        WaitQueue rest = isWoken(row, waiter) && end != Waiter.End.SESSION_ENDED
                ? context.waiters().grant(waiters(row), waiter, CommandOutcome.acknowledged())
                : context.waiters().end(waiters(row), waiter, end);
        write(context, waiter.object(), withWaiters(row, rest));
    }

    @Override
    public final boolean cancelWait(ApplyContext context, Waiter waiter) {
        boolean isWoken = isWoken(require(context.rows(), waiter.object()), waiter);
        endWait(context, waiter, Waiter.End.CANCELLED);
        return !isWoken;
    }

    @Override
    public final boolean destroy(ApplyContext context, ObjectId object) {
        R row = require(context.rows(), object);
        delete(context, object);
        return waiters(row).getLength() > 0;
    }
}
