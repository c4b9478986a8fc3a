// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.ConditionReply;
import io.holdfast.protocol.v1.ConditionWoken;
import io.holdfast.protocol.v1.DeadlockLink;
import io.holdfast.protocol.v1.LockAcquire;
import io.holdfast.protocol.v1.LockAcquired;
import io.holdfast.protocol.v1.LockReply;
import io.holdfast.protocol.v1.Owner;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Returnable;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.ObjectRegistry;
import io.holdfast.statemachine.core.Sessions;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.rows.ConditionWaiter;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import org.jspecify.annotations.Nullable;

/**
 * Grants and releases locks, for the commands of locks and of their conditions. A free lock has no waiters, except
 * while later entries continue to look for the next owner, because one entry ended too many waits for the lock.
 */
final class LockOwnership {
    private static final long FREE = 0;

    private LockOwnership() {}

    /** Returns the row of the lock; null if the lock was deleted. */
    static @Nullable LockRow find(View view, ObjectId object) {
        LockRow lock = view.get(Tables.LOCKS, key(object));
        return lock == null || KeyLocks.isDeleted(view, lock) ? null : lock;
    }

    static LockRow require(View view, ObjectId object) {
        return view.require(Tables.LOCKS, key(object));
    }

    /** Writes the row. The row of a key is removed instead, if it is not in use any more. */
    static void write(ApplyContext context, ObjectId object, LockRow lock) {
        if (lock.getTable() == 0) {
            context.write(Tables.LOCKS, object, lock);
        } else {
            LockKeys.write(context, object, lock);
        }
    }

    /** Returns the object that clients know: the lock itself, or the table of a key. */
    static ObjectId home(ObjectId id, LockRow lock) {
        return lock.getTable() == 0 ? id : new ObjectId(lock.getTable());
    }

    /** Returns a link that names the lock. */
    static DeadlockLink.Builder link(View view, ObjectId id, LockRow lock) {
        ObjectId object = home(id, lock);
        String name = ObjectRegistry.require(view, object).getName();
        return DeadlockLink.newBuilder()
                .setObject(object.value())
                .setName(lock.getTable() == 0 ? name : KeyLocks.name(name, lock));
    }

    static boolean isFree(LockRow lock) {
        return lock.getToken() == FREE;
    }

    /** Returns whether the lock is released when the session of its holder ends. */
    static boolean isOwned(LockRow lock) {
        return lock.getOwnership() == Ownership.OWNERSHIP_SESSION;
    }

    /**
     * Returns whether the lock cannot be acquired although it is free, because its holder expired and its lock delay is
     * running. The timer of the lock ends the delay, not the log time: a timer that fires before it must still find the
     * lock closed.
     */
    static boolean isClosed(LockRow lock) {
        return lock.getClosedUntil() != 0;
    }

    static boolean isHolder(LockRow lock, long session, long tag) {
        return !isFree(lock)
                && (!isOwned(lock) || lock.getSession() == session)
                && (!lock.getReentrant() || lock.getTag() == tag);
    }

    static Owner holder(View view, LockRow lock) {
        return Sessions.owner(view, new SessionId(lock.getSession()), lock.getTag());
    }

    /**
     * Returns why the current session does not hold the lock, with that tag and under that token; null if it holds the
     * lock.
     *
     * @param token 0 if the command names none
     */
    static @Nullable CommandOutcome notHeldRefusal(ApplyContext context, LockRow lock, long tag, long token) {
        if (isFree(lock)) {
            return CommandOutcome.refused(RefusalCode.NOT_HELD, "The lock is free. Acquire it first.");
        }
        if (!isHolder(lock, context.session().value(), tag)) {
            return heldByAnother(lock, holder(context.rows(), lock));
        }
        if (token != 0 && token != lock.getToken()) {
            return CommandOutcome.refused(
                    RefusalCode.NOT_HELD,
                    "Token " + token + " is not the current token of the lock, which is " + lock.getToken()
                            + ". The lock was released since that grant.");
        }
        return null;
    }

    private static CommandOutcome heldByAnother(LockRow lock, Owner holder) {
        String thread = lock.getReentrant() ? ", thread " + holder.getTag() : "";
        return new CommandOutcome.Refused(Refusal.newBuilder()
                .setCode(RefusalCode.HELD_BY_ANOTHER)
                .setHolder(holder)
                .setDetail("The lock is held by session " + holder.getSession() + " (" + holder.getClientName() + " on "
                        + holder.getHost() + thread
                        + "). Only the holder can release it; an operator can force its release.")
                .build());
    }

    /** Grants the lock to the first waiter whose session is not ending. Does nothing if the lock is held or closed. */
    static LockRow grantNext(ApplyContext context, ObjectId object, LockRow lock) {
        if (lock.getWaiters().getLength() > 0 && !context.mayServe(object)) {
            return lock;
        }
        LockRow now = lock;
        while (isFree(now) && !isClosed(now)) {
            Waiter first = context.waiters().first(object, now.getWaiters());
            if (first == null || (ReadGrants.excludeWriters(now) && !first.row().getShared())) {
                return now;
            }
            now = context.waiters().isSessionEnding(first)
                    ? skip(context, object, now, first, Waiter.End.SESSION_ENDED)
                    : grantNext(context, object, now, first);
            if (isFree(now) && !context.mayContinue()) {
                context.serveLater(object);
                return now;
            }
        }
        return now;
    }

    private static LockRow grantNext(ApplyContext context, ObjectId object, LockRow lock, Waiter first) {
        if (context.access().grantRefusal(first) != null) {
            return skip(context, object, lock, first, Waiter.End.DENIED);
        }
        if (first.row().getShared()) {
            return ReadGrants.serve(context, object, lock, first);
        }
        CommandOutcome stale = context.guards().refusal(first.row().getGuardsList(), object);
        return stale == null
                ? grant(context, object, lock, first)
                : lock.toBuilder()
                        .setWaiters(context.waiters().end(lock.getWaiters(), first, stale))
                        .build();
    }

    /**
     * Removes a waiter that must not get the lock. If it was notified, the next waiter of the condition is notified
     * instead.
     */
    private static LockRow skip(ApplyContext context, ObjectId object, LockRow lock, Waiter ending, Waiter.End end) {
        LockRow rest = lock.toBuilder()
                .setWaiters(context.waiters().end(lock.getWaiters(), ending, end))
                .build();
        if (ending.row().getCondition().getHow() != ConditionWoken.How.NOTIFIED) {
            return rest;
        }
        write(context, object, rest);
        ConditionMachine.queueNext(
                context, new ObjectId(ending.row().getCondition().getCondition()));
        return require(context.rows(), object);
    }

    private static LockRow grant(ApplyContext context, ObjectId object, LockRow lock, Waiter first) {
        context.nextRevision();
        WaiterRow row = first.row();
        int holds = row.hasCondition() ? row.getCondition().getHolds() : 1;
        LockRow next = row.hasCandidate()
                ? lock.toBuilder().setProclaimed(row.getCandidate()).build()
                : lock;
        LockRow granted = grant(context, object, next, first.session(), row.getTag(), holds);
        granted = LockLeases.set(context, object, granted, row.getLease());
        CommandOutcome outcome = row.hasCondition()
                ? woken(context, object, granted, row)
                : acquired(context, object, granted, first.ticket(), row.getSince());
        return granted.toBuilder()
                .setWaiters(context.waiters().grant(lock.getWaiters(), first, outcome))
                .build();
    }

    /** Grants the lock to the current command. The caller writes the row. */
    static LockRow grant(ApplyContext context, ObjectId object, LockRow lock, LockAcquire command) {
        LockRow granted = grant(context, object, lock, context.session(), command.getOwnerTag(), 1);
        return LockLeases.set(context, object, granted, command.getLeaseNanos());
    }

    /** Grants the lock to an owner, under a new token. The caller writes the row. */
    static LockRow grant(ApplyContext context, ObjectId object, LockRow lock, SessionId session, long tag, int holds) {
        if (isOwned(lock)) {
            context.sessions().addHolding(session, object);
        }
        context.events()
                .record(
                        home(object, lock),
                        event -> (lock.getElection()
                                        ? event.getGrantedBuilder().setValue(lock.getProclaimed())
                                        : event.getGrantedBuilder())
                                .setKey(lock.getKey())
                                .setToken(context.revision())
                                .setSession(session.value()));
        return lock.toBuilder()
                .setToken(context.revision())
                .setSession(session.value())
                .setTag(tag)
                .setHolds(holds)
                .setSince(context.now())
                .setClosedUntil(0)
                .build();
    }

    /** Releases the lock, whoever holds it. The caller writes the row. */
    static LockRow release(ApplyContext context, ObjectId object, LockRow lock) {
        if (!isFree(lock) && isOwned(lock) && !ReadGrants.hasAny(context.rows(), lock, lock.getSession())) {
            context.sessions().removeHolding(new SessionId(lock.getSession()), object);
        }
        if (!isFree(lock)) {
            context.events()
                    .record(
                            home(object, lock),
                            event -> event.getReleasedBuilder()
                                    .setKey(lock.getKey())
                                    .setToken(lock.getToken())
                                    .setSession(lock.getSession()));
        }
        LockRow ended = lock.getElection() ? ElectionMachine.endTerm(context, object, lock) : lock;
        return LockLeases.remove(context, object, ended).toBuilder()
                .setToken(FREE)
                .clearSession()
                .clearTag()
                .clearHolds()
                .clearSince()
                .build();
    }

    /** Begins the lock delay of a free lock. The caller writes the row. */
    static LockRow close(ApplyContext context, ObjectId object, LockRow lock) {
        long until = context.timers().deadlineIn(lock.getDelay());
        context.timers().arm(until, object, 0);
        return lock.toBuilder().setClosedUntil(until).build();
    }

    static CommandOutcome acquired(ApplyContext context, ObjectId object, LockRow lock, long ticket) {
        return acquired(context, object, lock, ticket, context.now());
    }

    static CommandOutcome acquired(ApplyContext context, ObjectId object, LockRow lock, long ticket, long since) {
        LockAcquired.Builder acquired = LockAcquired.newBuilder()
                .setToken(lock.getToken())
                .setHoldCount(lock.getHolds())
                .setTicket(ticket)
                .setLock(lock.getTable() == 0 ? 0 : object.value());
        if (LockLeases.has(lock)) {
            acquired.setLease(LockLeases.describe(context, lock, since));
        }
        Reply.Builder reply = Reply.newBuilder().setLock(LockReply.newBuilder().setAcquired(acquired));
        return granted(context, object, lock, reply, 0);
    }

    private static CommandOutcome woken(ApplyContext context, ObjectId object, LockRow lock, WaiterRow row) {
        ConditionWaiter waiter = row.getCondition();
        ConditionWoken.Builder woken = ConditionWoken.newBuilder()
                .setHow(waiter.getHow())
                .setToken(lock.getToken())
                .setHoldCount(lock.getHolds());
        if (LockLeases.has(lock)) {
            woken.setLease(LockLeases.describe(context, lock, row.getSince()));
        }
        Reply.Builder reply =
                Reply.newBuilder().setCondition(ConditionReply.newBuilder().setWoken(woken));
        boolean isNotified = waiter.getHow() == ConditionWoken.How.NOTIFIED;
        return granted(context, object, lock, reply, isNotified ? waiter.getCondition() : 0);
    }

    /**
     * Returns the outcome that grants the lock to its new holder. The outcome is returnable, unless the end of the
     * session releases the lock anyway.
     *
     * @param condition the condition whose notification the holder has received too; 0 for none
     */
    private static CommandOutcome granted(
            ApplyContext context, ObjectId object, LockRow lock, Reply.Builder reply, long condition) {
        return isOwned(lock) && condition == 0
                ? new CommandOutcome.Done(reply)
                : context.returnables()
                        .grant(
                                new SessionId(lock.getSession()),
                                reply,
                                Returnable.newBuilder()
                                        .setObject(object.value())
                                        .setCondition(condition));
    }

    /** Takes back a lock without an owner, and a notification, whose outcome the client has not acknowledged. */
    static void takeBack(ApplyContext context, ObjectId object, Reply reply) {
        LockRow lock = require(context.rows(), object);
        long token = reply.hasCondition()
                ? reply.getCondition().getWoken().getToken()
                : reply.getLock().getAcquired().getToken();
        if (!isOwned(lock) && lock.getToken() == token) {
            write(context, object, grantNext(context, object, release(context, object, lock)));
        }
        if (reply.getReturnable().getCondition() != 0) {
            ConditionMachine.notifyNext(
                    context, new ObjectId(reply.getReturnable().getCondition()));
        }
    }

    private static Key key(ObjectId object) {
        return Tables.LOCKS.key(object.value());
    }
}
