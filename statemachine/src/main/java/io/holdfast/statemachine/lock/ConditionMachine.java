// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.ConditionCommand;
import io.holdfast.protocol.v1.ConditionInspection;
import io.holdfast.protocol.v1.ConditionNotified;
import io.holdfast.protocol.v1.ConditionNotify;
import io.holdfast.protocol.v1.ConditionReply;
import io.holdfast.protocol.v1.ConditionWait;
import io.holdfast.protocol.v1.ConditionWoken.How;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.ReferencePage;
import io.holdfast.statemachine.core.Timeout;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.ConditionRow;
import io.holdfast.statemachine.rows.ConditionWaiter;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Condition. A wait command releases the lock atomically and joins the queue of the condition. A waiter that
 * is notified, times out or is cancelled moves to the queue of the lock. Its command returns when it has the lock
 * again.
 */
public final class ConditionMachine extends TypedMachine<ConditionRow, ConditionCommand> {
    public ConditionMachine() {
        super(Kind.KIND_CONDITION, Tables.CONDITIONS, ConditionCommand::getObject);
    }

    @Override
    protected CommandOutcome apply(
            ApplyContext context, ObjectId object, ConditionRow condition, ConditionCommand command) {
        LockRow lock = LockOwnership.require(context.rows(), lock(condition));
        CommandOutcome refusal = LockOwnership.notHeldRefusal(context, lock, command.getOwnerTag(), command.getToken());
        if (refusal != null) {
            return refusal;
        }
        return switch (command.getOperationCase()) {
            case WAIT -> await(context, object, condition, lock, command);
            case NOTIFY -> notifyWaiters(context, object, condition, command.getNotify());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private CommandOutcome await(
            ApplyContext context, ObjectId object, ConditionRow condition, LockRow lock, ConditionCommand command) {
        CommandOutcome refusal = DeadlockDetector.readerRefusal(context, lock(condition), lock, command.getOwnerTag());
        if (refusal == null) {
            refusal = context.waiters().refusal(condition.getWaiters());
        }
        if (refusal != null) {
            return refusal;
        }
        ConditionWait wait = command.getWait();
        WaiterRow.Builder waiter = WaiterRow.newBuilder()
                .setTag(command.getOwnerTag())
                .setLease(LockLeases.left(context.now(), lock)) // a lease runs only while the lock is held
                .setCondition(ConditionWaiter.newBuilder()
                        .setCondition(object.value())
                        .setHolds(lock.getHolds()));
        Timeout timeout = new Timeout(wait.hasTimeoutNanos(), wait.getTimeoutNanos());
        WaitQueue longer = context.waiters().park(object, condition.getWaiters(), waiter, timeout);
        write(context, object, condition.toBuilder().setWaiters(longer).build());
        if (timeout.isZero()) { // it still releases the lock, and waits for it behind the others
            moveToLock(context, context.waiters().waiter(object, context.revision()), How.TIMED_OUT);
        }
        ObjectId lockId = lock(condition);
        LockRow free = LockOwnership.release(context, lockId, LockOwnership.require(context.rows(), lockId));
        LockOwnership.write(context, lockId, LockOwnership.grantNext(context, lockId, free));
        return CommandOutcome.parked();
    }

    private CommandOutcome notifyWaiters(
            ApplyContext context, ObjectId object, ConditionRow condition, ConditionNotify command) {
        long waiting = condition.getWaiters().getLength() - condition.getNotified();
        long count = Math.min(waiting, command.getCount());
        if (command.getAll() || command.getCount() < 0) {
            count = waiting;
        }
        if (count > 0 && count == waiting) {
            write(
                    context,
                    object,
                    condition.toBuilder()
                            .setNotifiedTo(context.revision())
                            .setNotified(condition.getWaiters().getLength())
                            .build());
            moveNotified(context, object);
        } else {
            count = context.isOfFirstRelease() ? count : Math.min(count, Limits.NOTIFIED_AT_ONCE);
            for (long woken = 0; woken < count; woken++) {
                notifyNext(context, object);
            }
        }
        return new CommandOutcome.Done(Reply.newBuilder()
                .setCondition(ConditionReply.newBuilder()
                        .setNotified(ConditionNotified.newBuilder().setCount(count))));
    }

    /** Notifies the first waiter that is not notified, if there is one. */
    static void notifyNext(ApplyContext context, ObjectId object) {
        if (queueNext(context, object)) {
            ConditionRow condition = context.rows().require(Tables.CONDITIONS, key(object));
            grantLock(context, condition);
        }
    }

    @Override
    public void serveWaiters(ApplyContext context, ObjectId object) {
        moveNotified(context, object);
    }

    /** Moves the notified waiters to the lock's queue, as long as there is work left. */
    private static void moveNotified(ApplyContext context, ObjectId object) {
        while (true) {
            ConditionRow condition = find(context, object);
            Waiter first = condition == null ? null : context.waiters().first(object, condition.getWaiters());
            if (condition == null || first == null || first.ticket() > condition.getNotifiedTo()) {
                return;
            }
            moveToLock(context, first, How.NOTIFIED);
            if (!context.mayContinue()) {
                context.serveLater(object);
                return;
            }
        }
    }

    /**
     * Notifies the first waiter that is not notified, if there is one. It moves to the queue of the lock at once,
     * unless other notified waiters are before it: then it moves there behind them.
     *
     * @return whether it is in the queue of the lock; the caller grants the lock
     */
    static boolean queueNext(ApplyContext context, ObjectId object) {
        ConditionRow condition = find(context, object);
        if (condition == null) {
            return false; // deleted since
        }
        if (condition.getNotified() > 0) {
            notifyBehind(context, object, condition);
            return false;
        }
        Waiter first = context.waiters().first(object, condition.getWaiters());
        if (first != null) {
            queueAtLock(context, condition, first, How.NOTIFIED);
        }
        return first != null;
    }

    private static void notifyBehind(ApplyContext context, ObjectId object, ConditionRow condition) {
        Key from = Tables.WAITERS.key(object.value(), condition.getNotifiedTo() + 1);
        Key to = Tables.WAITERS.key(object.value()).afterPrefix();
        for (View.Row<WaiterRow> next : context.rows().scan(Tables.WAITERS, from, to, 1)) {
            context.write(
                    Tables.CONDITIONS,
                    object,
                    condition.toBuilder()
                            .setNotifiedTo(next.key().number(1))
                            .setNotified(condition.getNotified() + 1)
                            .build());
        }
    }

    private static void moveToLock(ApplyContext context, Waiter waiter, How how) {
        ConditionRow condition = context.rows().require(Tables.CONDITIONS, key(waiter.object()));
        queueAtLock(context, condition, waiter, how);
        grantLock(context, condition);
    }

    private static void grantLock(ApplyContext context, ConditionRow condition) {
        ObjectId lock = lock(condition);
        LockOwnership.write(
                context, lock, LockOwnership.grantNext(context, lock, LockOwnership.require(context.rows(), lock)));
    }

    private static void queueAtLock(ApplyContext context, ConditionRow condition, Waiter waiter, How how) {
        WaitQueue rest = context.waiters().leave(condition.getWaiters(), waiter);
        context.write(Tables.CONDITIONS, waiter.object(), without(condition, waiter, rest));
        ObjectId lockId = lock(condition);
        LockRow lock = LockOwnership.require(context.rows(), lockId);
        WaiterRow.Builder moved = waiter.row().toBuilder().setDeadline(0).setCertain(lock.getCertain());
        moved.getConditionBuilder().setHow(how);
        WaitQueue queue = context.waiters().join(lockId, lock.getWaiters(), waiter.ticket(), moved);
        LockOwnership.write(context, lockId, lock.toBuilder().setWaiters(queue).build());
    }

    private static boolean isNotified(ConditionRow condition, Waiter waiter) {
        return waiter.ticket() <= condition.getNotifiedTo();
    }

    /** Returns the row without the waiter; {@code rest} is the remaining queue. */
    private static ConditionRow without(ConditionRow condition, Waiter waiter, WaitQueue rest) {
        long notified = condition.getNotified() - (isNotified(condition, waiter) ? 1 : 0);
        return condition.toBuilder().setWaiters(rest).setNotified(notified).build();
    }

    /** Cancels a wait. Returns false if the waiter was notified before. */
    @Override
    public boolean cancelWait(ApplyContext context, Waiter waiter) {
        boolean isNotified = isNotified(require(context.rows(), waiter.object()), waiter);
        endWait(context, waiter, Waiter.End.CANCELLED);
        return !isNotified;
    }

    @Override
    public void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        ConditionRow condition = require(context.rows(), waiter.object());
        boolean isNotified = isNotified(condition, waiter);
        switch (end) {
            case TIMED_OUT -> moveToLock(context, waiter, isNotified ? How.NOTIFIED : How.TIMED_OUT);
            case CANCELLED -> moveToLock(context, waiter, isNotified ? How.NOTIFIED : How.CANCELLED);
            case SESSION_ENDED, DENIED -> {
                WaitQueue rest = context.waiters().end(condition.getWaiters(), waiter, end);
                write(context, waiter.object(), without(condition, waiter, rest));
                if (isNotified) { // the client could not react to the notification
                    notifyNext(context, waiter.object());
                }
            }
        }
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        ObjectId lock = new ObjectId(parameters.getCondition().getLock());
        LockRow row = LockOwnership.find(context.rows(), lock);
        if (row == null || row.getElection()) {
            return context.objects().missing(lock, Kind.KIND_LOCK);
        }
        Refusal refusal = context.references().refusal(lock);
        if (refusal != null) {
            return new CommandOutcome.Refused(refusal);
        }
        context.references().retain(lock);
        insert(context, object, ConditionRow.newBuilder().setLock(lock.value()).build());
        return null;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        ConditionRow condition = require(context.rows(), object);
        delete(context, object);
        context.references().release(lock(condition));
        return condition.getWaiters().getLength() > 0;
    }

    @Override
    public ReferencePage trace(View view, ObjectId object, @Nullable Key from, int limit) {
        return ReferencePage.of(List.of(lock(require(view, object))));
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        text.add("lock", parameters.getCondition().getLock());
    }

    @Override
    protected void inspect(
            ReadContext context, ObjectId object, ConditionRow condition, Inspection.Builder inspection) {
        inspection.setCondition(ConditionInspection.newBuilder()
                .setLock(condition.getLock())
                .setWaiters(WaiterQueues.inspect(context, object, condition.getWaiters())));
    }

    private static ObjectId lock(ConditionRow condition) {
        return new ObjectId(condition.getLock());
    }

    private static @Nullable ConditionRow find(ApplyContext context, ObjectId object) {
        return context.rows().get(Tables.CONDITIONS, key(object));
    }

    private static Key key(ObjectId object) {
        return Tables.CONDITIONS.key(object.value());
    }
}
