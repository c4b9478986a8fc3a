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
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ConditionCommand;
import io.holdfast.protocol.v1.ConditionWait;
import io.holdfast.protocol.v1.ConditionWoken;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One wait for a condition. The owner loses the lock during the wait, and gets it back with a new token.
 *
 * <p>The reply to the wait grants the lock. So the client does not cancel the wait by itself: it could not know whether
 * it holds the lock.
 */
final class ConditionAwait {
    private final SharedMutex facade;
    private final LockRequests lock;
    private final long owner;

    /** The token of the hold before the wait. */
    private final long token;
    /**
     * The owner's hold of the lock. Null if this client knows of none; the cluster then decides whether the owner holds
     * the lock.
     */
    private volatile @Nullable LockHold holding;

    ConditionAwait(SharedMutex facade, LockRequests lock) {
        LockHold current = lock.followingWait();
        this.facade = facade;
        this.lock = lock;
        this.holding = current;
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
        if (timeoutNanos != WaitCommand.UNBOUNDED) {
            wait.setTimeoutNanos(timeoutNanos);
        }
        Command.Builder command =
                Command.newBuilder().setCondition(command(condition).setWait(wait));
        LockHold held = holding;
        if (held != null) {
            held.beginWait();
            lock.heldLocks().remove(held);
        }
        return new WaitCommand<>(
                command,
                WaitCommand.UNBOUNDED,
                reader.apply(
                        ConditionWoken.getDefaultInstance()), // not used, because the client does not cancel the wait
                (reply, session) -> {
                    ConditionWoken woken = reply.getCondition().getWoken();
                    woken(woken.getToken(), session);
                    return reader.apply(woken);
                },
                woken -> giveBack());
    }

    private void woken(long newToken, Session session) {
        LockHold held = holding;
        if (held == null) {
            held = lock.held(owner, newToken, session);
            held.handleFor(facade, 0, lock);
            holding = held;
        } else {
            held.resume(newToken);
            lock.heldLocks().add(held);
        }
    }

    /** Releases the lock, because nobody waits for it any more. */
    void giveBack() {
        LockHold held = holding;
        if (held != null) {
            held.handles().forEach(RemoteLockHandle::giveBack);
        }
    }

    /** Handles the failure of a wait, and may ask the cluster for that. Returns the exception for the caller. */
    RuntimeException failed(RuntimeException e) {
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

    /**
     * Handles an error in the caller's thread. A stack overflow is provoked before the wait is sent. After any other
     * error, the wait may have released the lock.
     */
    void broken(Error e) {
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
        abandon();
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

    /**
     * Releases the lock, because the caller has cancelled the wait. If the wait was not sent, the lock is still held,
     * and is released now. If the wait was sent, this has no effect, and the lock is released when it is granted again.
     */
    void abandon() {
        LockHold held = holding;
        if (held != null) {
            held.handles().forEach(hold -> lock.releaseInBackground(held));
        }
    }
}
