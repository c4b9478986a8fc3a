// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.errors.ServerFaultException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ConditionCommand;
import io.holdfast.protocol.v1.ConditionWait;
import io.holdfast.protocol.v1.ConditionWoken;
import io.holdfast.protocol.v1.LockAcquired;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One wait for a condition. The owner loses the lock during the wait, and gets it back with a new token.
 *
 * <p>The reply to the wait grants the lock. So the client does not cancel the wait by itself: it could not know whether
 * it holds the lock.
 *
 * <p>The wait can be sent behind an acquire whose reply the client has not read. It then adopts that grant, before or
 * after its own end, because several threads read replies.
 */
final class ConditionAwait {
    private final SharedMutex facade;
    private final LockRequests lock;
    private final long owner;
    /** True if the client knew the hold when the call began. */
    private final boolean knewHold;

    /** The token of the hold before the wait, or {@link LockRequests#ANY_GRANT} as long as it is not known. */
    private volatile long token;
    /**
     * The owner's hold of the lock. Null if this client knows of none; the cluster then decides whether the owner holds
     * the lock.
     */
    private volatile @Nullable LockHold holding;

    /** The handles of holds that the wait has got back, and that no acquire has returned. Guarded by this. */
    private final Deque<RemoteLockHandle> unclaimed = new ArrayDeque<>(0);
    /** Applies the failure or the cancellation of the wait to a grant that is adopted after it. */
    private volatile @Nullable Runnable ending;

    ConditionAwait(SharedMutex facade, LockRequests lock) {
        LockHold current = lock.followingWait();
        this.facade = facade;
        this.lock = lock;
        this.holding = current;
        this.knewHold = current != null;
        this.owner = current == null ? lock.owner() : current.owner();
        this.token = current == null ? LockRequests.ANY_GRANT : current.token();
    }

    /** Creates a command of the condition with the owner and the token of the lock. */
    ConditionCommand.Builder command(long condition) {
        LockHold held = holding;
        return ConditionCommand.newBuilder()
                .setObject(condition)
                .setOwnerTag(owner)
                .setToken(held != null && held.isOwned() ? token : LockRequests.ANY_GRANT);
    }

    /**
     * Returns the executor for commands of the lock's holder.
     *
     * @throws LeaseLostException if the client knows that the lock was lost
     */
    CommandExecutor executor() {
        LockHold held = holding;
        if (held != null && held.isLost()) {
            throw lock.lost(held.token(), held.loss());
        }
        return held != null && held.isOwned() ? lock.executor().boundTo(held.session()) : lock.executor();
    }

    /** Returns the command to wait. From now on, the lock does not count as held. */
    <T extends @Nullable Object> WaitCommand<T> begin(
            long condition, long timeoutNanos, Function<ConditionWoken, T> reader) {
        ConditionWait.Builder wait = ConditionWait.newBuilder();
        WaitCommand<Boolean> command = WaitCommand.of(
                WaitPolicy.TURN,
                timeoutNanos,
                wait::setTimeoutNanos,
                () -> Command.newBuilder().setCondition(command(condition).setWait(wait)));
        synchronized (lock.heldLocks().unanswered()) {
            LockHold held = holding != null ? holding : lock.followingWait(); // a grant may have been read meanwhile
            if (held != null) {
                suspend(held);
            }
            lock.passUnansweredTo(this, held != null);
        }
        return command.reading(
                reader.apply(ConditionWoken.getDefaultInstance()), // not used, because the reply reports a timeout
                (reply, session) -> {
                    ConditionWoken woken = reply.getCondition().getWoken();
                    woken(woken, session);
                    return reader.apply(woken);
                },
                (woken, session) -> giveBack());
    }

    private void suspend(LockHold held) {
        if (holding == null) {
            token = held.token();
        }
        held.beginWait();
        lock.heldLocks().remove(held);
        holding = held;
    }

    private synchronized void woken(ConditionWoken woken, Session session) {
        LockHold held = holding;
        if (held == null) {
            held = lock.held(owner, woken.getToken(), session);
            holding = held;
        } else {
            held.resume(woken.getToken());
            lock.heldLocks().add(held);
        }
        for (int holds = held.holds(); holds < woken.getHoldCount(); holds++) {
            unclaimed.add(held.handleFor(facade, 0, lock));
        }
    }

    /** Returns the handle for an acquire that was sent before the wait, or null if its grant is a later one. */
    @Nullable
    RemoteLockHandle adopt(long tag, LockAcquired acquired, Session session) {
        RemoteLockHandle handle = join(tag, acquired, session);
        Runnable ended = ending;
        if (handle != null && ended != null) {
            ended.run();
        }
        return handle;
    }

    private synchronized @Nullable RemoteLockHandle join(long tag, LockAcquired acquired, Session session) {
        LockHold held = holding;
        if (held == null) {
            held = lock.held(tag, acquired.getToken(), session);
            // After a failure, an acquire that had to wait was most likely granted later, so its lock stays usable.
            if (ending == null || acquired.getTicket() == acquired.getToken()) {
                suspend(held);
            }
            token = acquired.getToken();
            holding = held;
        } else if (token != LockRequests.ANY_GRANT
                ? acquired.getToken() != token
                : acquired.getToken() > held.token()) {
            return null;
        }
        RemoteLockHandle handle = unclaimed.poll();
        if (handle == null) {
            return held.handleFor(facade, acquired.getTicket(), lock);
        }
        handle.requestedAt(acquired.getTicket());
        return handle;
    }

    /**
     * Releases the lock and its handles, because nobody waits for it any more. If the wait was not sent, the lock is
     * still held, and is released now. Otherwise the cluster refuses that, and this method is called again when the
     * lock is granted.
     */
    void giveBack() {
        ending = this::giveBack;
        LockHold held = holding;
        if (held != null) {
            held.handles().forEach(RemoteLockHandle::giveBack);
            lock.heldLocks().remove(held); // a failed wait may have added it without handles
        }
    }

    /** Handles the failure of a wait, and may ask the cluster for that. Returns the exception for the caller. */
    RuntimeException failed(RuntimeException e) {
        rememberFailure(e);
        if (!leavesLockUnknown(e)) {
            return failedClearly(e);
        }
        try {
            settle(lock.executor().query(lock.isCurrent(token)), e);
        } catch (RuntimeException unanswered) {
            giveUp(e);
        }
        return e;
    }

    /** Handles the failure of a wait like {@link #failed}, without blocking. */
    CompletableFuture<RuntimeException> failedAsync(RuntimeException e) {
        rememberFailure(e);
        if (!leavesLockUnknown(e)) {
            return CompletableFuture.completedFuture(failedClearly(e));
        }
        return lock.executor().queryAsync(lock.isCurrent(token)).handle((isCurrent, unanswered) -> {
            if (unanswered == null) {
                settle(isCurrent, e);
            } else {
                giveUp(e);
            }
            return e;
        });
    }

    /** Handles an interrupt before the wait was sent. */
    void withdrawn() {
        ending = this::keepLock;
        keepLock();
    }

    private void rememberFailure(RuntimeException e) {
        ending = () -> {
            CompletableFuture<?> unused = failedAsync(e);
        };
    }

    /**
     * Handles an error in the caller's thread. A stack overflow is provoked before the wait is sent. After any other
     * error, the wait may have released the lock.
     */
    void broken(Error e) {
        ending = () -> broken(e);
        if (e instanceof StackOverflowError) {
            keepLock();
        } else {
            giveUp(e);
        }
    }

    /** Returns whether the cluster reports this failure both before and after a wait has released the lock. */
    private boolean leavesLockUnknown(RuntimeException e) {
        return holding != null && (e instanceof ObjectDeletedException || e instanceof ServerFaultException);
    }

    private RuntimeException failedClearly(RuntimeException e) {
        boolean isLost = (e instanceof PermissionDeniedException denied && denied.hasWaited())
                || e instanceof SessionLostException
                || e instanceof ClientClosedException
                || e instanceof IllegalMonitorStateException;
        if (e instanceof IllegalMonitorStateException && !knewHold) {
            keepLock(); // the wait came before the grant that it has adopted
            return e;
        }
        settle(!isLost, e);
        return refused(e);
    }

    private void settle(boolean isHeld, Throwable failure) {
        LockHold held = holding;
        if (isHeld) {
            keepLock();
        } else if (held != null) {
            held.lose(token, "A wait for a condition has failed: " + failure.getMessage());
            lock.heldLocks().add(held); // so that unlock() reports the loss
        }
    }

    /** Ends a hold whose state the cluster does not report. The release has no effect if the wait has begun. */
    private void giveUp(Throwable failure) {
        settle(false, failure);
        LockHold held = holding;
        if (held != null) {
            held.handles().forEach(hold -> lock.releaseInBackground(held)); // the handles stay, to report the loss
        }
    }

    /** Marks the lock as held again, because the wait did not begin. */
    private void keepLock() {
        LockHold held = holding;
        if (held != null) {
            held.resume();
            lock.heldLocks().add(held);
        }
    }

    /** Returns the exception for the caller after a refusal. If the caller should hold the lock, it has lost it. */
    RuntimeException refused(RuntimeException e) {
        LockHold held = holding;
        if (held == null || !(e instanceof IllegalMonitorStateException)) {
            return e;
        }
        if (!held.isWaiting()) {
            held.lose(token, String.valueOf(e.getMessage()));
        }
        return held.isOwned() ? lock.lost(token, e.getMessage()) : e;
    }
}
