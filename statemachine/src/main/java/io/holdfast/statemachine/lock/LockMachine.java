// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.ConditionWoken;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.LockAcquire;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockExtend;
import io.holdfast.protocol.v1.LockForced;
import io.holdfast.protocol.v1.LockInspection;
import io.holdfast.protocol.v1.LockRelease;
import io.holdfast.protocol.v1.LockReply;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Timeout;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Lock and RLock. The owner of a Lock is a session. The owner of an RLock is a session and a tag, and has a
 * number of holds. A lock is free, held or closed. A closed lock is free, but cannot be acquired until its lock delay
 * has passed, because the session or the lease of its holder expired. Waiters are served in the order of their arrival.
 *
 * <p>The token of a grant is its revision. So tokens grow across all locks, and a token is never valid again after the
 * lock was released.
 */
public final class LockMachine extends TypedMachine<LockRow, LockCommand> {
    public LockMachine() {
        super(Kind.KIND_LOCK, Tables.LOCKS, LockCommand::getObject);
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, LockRow lock, LockCommand command) {
        if (command.getKey().isEmpty() && KeyLocks.isDeleted(context.rows(), lock)) {
            return context.objects().missing(object, Kind.KIND_LOCK);
        }
        if (lock.getElection() && !command.hasForceRelease()) {
            return context.objects().missing(object, Kind.KIND_LOCK);
        }
        return switch (command.getOperationCase()) {
            case ACQUIRE -> acquire(context, object, lock, command.getAcquire());
            case RELEASE -> release(context, object, lock, command.getRelease());
            case EXTEND -> extend(context, object, lock, command.getExtend());
            case FORCE_RELEASE -> forceRelease(context, object, lock);
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    @Override
    protected void write(ApplyContext context, ObjectId object, LockRow lock) {
        LockOwnership.write(context, object, lock);
    }

    CommandOutcome acquire(ApplyContext context, ObjectId object, LockRow lock, LockAcquire command) {
        if (lock.getReentrant()
                && LockOwnership.isHolder(lock, context.session().value(), command.getOwnerTag())) {
            return acquireAgain(context, object, lock, command.getLeaseNanos());
        }
        if (ReadGrants.excludeWriters(lock)) {
            return await(context, object, lock, command, false);
        }
        if (LockOwnership.isFree(lock)
                && !LockOwnership.isClosed(lock)
                && lock.getWaiters().getLength() == 0) {
            CommandOutcome tooMany =
                    LockOwnership.isOwned(lock) ? context.sessions().holdingRefusal(object) : null;
            if (tooMany != null) {
                return tooMany;
            }
            LockRow granted = LockOwnership.grant(context, object, lock, command);
            write(context, object, granted);
            return LockOwnership.acquired(context, object, granted, context.revision());
        }
        return await(context, object, lock, command, false);
    }

    /** Lets an acquire wait; if {@code shared}, for the read lock. */
    CommandOutcome await(ApplyContext context, ObjectId object, LockRow lock, LockAcquire command, boolean shared) {
        Timeout timeout = new Timeout(command.hasTimeoutNanos(), command.getTimeoutNanos());
        CommandOutcome deadlock =
                timeout.isGiven() ? null : DeadlockDetector.readerRefusal(context, object, lock, command.getOwnerTag());
        if (deadlock == null && !timeout.isGiven() && lock.getRefusesDeadlock()) {
            deadlock = DeadlockDetector.refusal(context, object, command.getOwnerTag(), shared);
        }
        if (deadlock != null) {
            return deadlock;
        }
        WaiterRow.Builder waiter = WaiterRow.newBuilder()
                .setTag(command.getOwnerTag())
                .setLease(command.getLeaseNanos())
                .setShared(shared)
                .setCertain(lock.getCertain() && !timeout.isGiven());
        return park(
                context,
                object,
                lock.getWaiters(),
                waiter,
                timeout,
                longer -> lock.toBuilder().setWaiters(longer).build());
    }

    private CommandOutcome acquireAgain(ApplyContext context, ObjectId object, LockRow lock, long lease) {
        if (lock.getHolds() == Integer.MAX_VALUE) {
            return CommandOutcome.refused(
                    RefusalCode.OUT_OF_RANGE,
                    "The owner has " + Integer.MAX_VALUE + " holds of the lock, which is the limit.");
        }
        LockRow again = LockLeases.lengthen(context, object, lock, lease).toBuilder()
                .setHolds(lock.getHolds() + 1)
                .build();
        write(context, object, again);
        return LockOwnership.acquired(context, object, again, context.revision());
    }

    private CommandOutcome release(ApplyContext context, ObjectId object, LockRow lock, LockRelease command) {
        CommandOutcome refusal = LockOwnership.notHeldRefusal(context, lock, command.getOwnerTag(), command.getToken());
        if (refusal != null) {
            return refusal;
        }
        LockRow after = lock.getHolds() > 1
                ? lock.toBuilder().setHolds(lock.getHolds() - 1).build()
                : LockOwnership.grantNext(context, object, LockOwnership.release(context, object, lock));
        write(context, object, after);
        return CommandOutcome.acknowledged();
    }

    private CommandOutcome extend(ApplyContext context, ObjectId object, LockRow lock, LockExtend command) {
        CommandOutcome refusal = LockLeases.refusal(command);
        if (refusal == null) {
            refusal = LockOwnership.notHeldRefusal(context, lock, command.getOwnerTag(), command.getToken());
        }
        if (refusal != null) {
            return refusal;
        }
        write(context, object, LockLeases.set(context, object, lock, command.getLeaseNanos()));
        return CommandOutcome.acknowledged();
    }

    private CommandOutcome forceRelease(ApplyContext context, ObjectId object, LockRow lock) {
        LockForced.Builder forced =
                LockForced.newBuilder().setWasHeld(!LockOwnership.isFree(lock)).setToken(lock.getToken());
        if (!LockOwnership.isFree(lock) && LockOwnership.isOwned(lock)) {
            forced.setHolder(LockOwnership.holder(context.rows(), lock));
        }
        if (lock.getReaders() > 0) {
            forced.setWasHeld(true);
        }
        LockRow open = ReadGrants.removeAll(context, object, lock).toBuilder()
                .setClosedUntil(0)
                .build();
        if (lock.getClosedUntil() != 0) {
            context.timers().disarm(lock.getClosedUntil(), object, 0);
        }
        write(context, object, LockOwnership.grantNext(context, object, LockOwnership.release(context, object, open)));
        return new CommandOutcome.Done(
                Reply.newBuilder().setLock(LockReply.newBuilder().setForced(forced)));
    }

    @Override
    public boolean releaseHoldings(ApplyContext context, ObjectId object, SessionId session, boolean expired) {
        LockRow lock = LockOwnership.release(context, object, require(context.rows(), object));
        if (expired && lock.getDelay() > 0) {
            lock = LockOwnership.close(context, object, lock);
        }
        write(context, object, LockOwnership.grantNext(context, object, lock));
        return true;
    }

    @Override
    public void takeBack(ApplyContext context, ObjectId object, SessionId session, Reply reply) {
        LockOwnership.takeBack(context, object, reply);
    }

    @Override
    public void serveWaiters(ApplyContext context, ObjectId object) {
        write(context, object, LockOwnership.grantNext(context, object, require(context.rows(), object)));
    }

    @Override
    public void onTimer(ApplyContext context, ObjectId object) {
        LockRow lock = require(context.rows(), object);
        LockRow open = LockLeases.has(lock)
                ? LockLeases.expire(context, object, lock)
                : lock.toBuilder().setClosedUntil(0).build();
        write(context, object, LockOwnership.grantNext(context, object, open));
    }

    @Override
    public void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        ObjectId object = waiter.object();
        LockRow lock = require(context.rows(), object);
        WaitQueue rest = context.waiters().end(lock.getWaiters(), waiter, end);
        LockRow after = lock.toBuilder().setWaiters(rest).build();
        // A writer that leaves may have kept readers waiting.
        write(context, object, ReadGrants.areAllowed(lock) ? LockOwnership.grantNext(context, object, after) : after);
        if (waiter.row().getCondition().getHow() == ConditionWoken.How.NOTIFIED) {
            // Its session ended before the client could react to the notification.
            ConditionMachine.notifyNext(
                    context, new ObjectId(waiter.row().getCondition().getCondition()));
        }
    }

    /** Cancels a wait. A command that waited for a condition cannot cancel: it must not return without the lock. */
    @Override
    public boolean cancelWait(ApplyContext context, Waiter waiter) {
        if (waiter.row().hasCondition()) {
            return false;
        }
        endWait(context, waiter, Waiter.End.CANCELLED);
        return true;
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        return LockSettings.persistent(parameters);
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        CommandOutcome refusal = LockSettings.refusal(parameters);
        if (refusal == null) {
            insert(context, object, LockSettings.row(LockSettings.persistent(parameters)));
        }
        return refusal;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        LockRow lock = require(context.rows(), object);
        if (lock.getClosedUntil() != 0) {
            context.timers().disarm(lock.getClosedUntil(), object, 0);
        }
        LockOwnership.release(context, object, ReadGrants.removeAll(context, object, lock));
        delete(context, object);
        return lock.getWaiters().getLength() > 0;
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        LockSettings.describe(parameters, text);
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, LockRow lock, Inspection.Builder inspection) {
        inspection.setLock(state(context, lock).setWaiters(WaiterQueues.inspect(context, object, lock.getWaiters())));
    }

    /** Describes the lock without its waiters. */
    static LockInspection.Builder state(ReadContext context, LockRow lock) {
        LockInspection.Builder state = LockInspection.newBuilder();
        if (!LockOwnership.isFree(lock)) {
            state.setHeld(true)
                    .setToken(lock.getToken())
                    .setHoldCount(lock.getHolds())
                    .setHeldNanos(context.now() - lock.getSince());
        }
        if (!LockOwnership.isFree(lock) && LockOwnership.isOwned(lock)) {
            state.setHolder(LockOwnership.holder(context.view(), lock));
        }
        if (LockOwnership.isClosed(lock)) {
            state.setClosedNanos(lock.getClosedUntil() - context.now());
        }
        if (LockLeases.has(lock)) {
            state.setLeaseNanos(LockLeases.left(context.now(), lock));
        }
        return state;
    }
}
