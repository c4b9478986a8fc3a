// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ConditionCommand;
import io.holdfast.protocol.v1.ConditionWait;
import io.holdfast.protocol.v1.ConditionWoken;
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
    /**
     * The owner's hold of the lock. Null if this client knows of none; the cluster then decides whether the owner holds
     * the lock.
     */
    private volatile @Nullable LockHold holding;

    ConditionAwait(SharedMutex facade, LockRequests lock) {
        LockHold current = lock.current();
        this.facade = facade;
        this.lock = lock;
        this.holding = current;
        this.owner = current == null ? lock.owner() : current.owner();
    }

    /** Creates a command of the condition with the owner and the token of the lock. */
    ConditionCommand.Builder command(long condition) {
        LockHold held = holding;
        return ConditionCommand.newBuilder()
                .setObject(condition)
                .setOwnerTag(owner)
                .setToken(held == null ? LockRequests.ANY_GRANT : held.token());
    }

    /**
     * Returns the executor for commands of the lock's holder.
     *
     * @throws LeaseLostException if the lock was lost with its session
     */
    CommandExecutor executor() {
        LockHold held = holding;
        if (held != null && held.isLost()) {
            throw lock.lost(held.token(), "The session that held it was lost.");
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

    private void woken(long token, Session session) {
        LockHold held = holding;
        if (held == null) {
            held = lock.held(owner, token, session);
            held.handleFor(facade, 0, lock);
            holding = held;
        } else {
            held.resume(token);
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

    /** Handles the failure of a wait. Returns the exception for the caller. */
    RuntimeException failed(RuntimeException e) {
        LockHold held = holding;
        if (held != null) {
            boolean isRevoked = e instanceof PermissionDeniedException denied && denied.hasWaited();
            if (isRevoked || e instanceof SessionLostException || e instanceof ClientClosedException) {
                held.lose();
                lock.heldLocks().add(held);
            } else {
                keepLock();
            }
        }
        return refused(e);
    }

    /**
     * Marks the lock as held again, because the wait did not begin, or only the cluster knows the state of the lock.
     */
    void keepLock() {
        LockHold held = holding;
        if (held != null) {
            held.resume();
            lock.heldLocks().add(held);
        }
    }

    /** Returns the exception for the caller after a refusal. If the caller should hold the lock, it has lost it. */
    RuntimeException refused(RuntimeException e) {
        LockHold held = holding;
        return held != null && e instanceof IllegalMonitorStateException ? lock.lost(held.token(), e.getMessage()) : e;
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
