// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.protocol.v1.ConditionCommand;
import org.jspecify.annotations.Nullable;

/** The caller of one wait or signal, with the hold of the lock that its commands name. Only a wait changes the hold. */
sealed class ConditionCaller permits ConditionAwait {
    final LockRequests lock;
    final long owner;
    /** True if the client knew the hold when the call began. */
    final boolean knewHold;

    /** The token of the hold before the wait, or {@link LockRequests#ANY_GRANT} as long as it is not known. */
    volatile long token;
    /**
     * The owner's hold of the lock. Null if this client knows of none; the cluster then decides whether the owner holds
     * the lock.
     */
    volatile @Nullable LockHold holding;

    ConditionCaller(LockRequests lock) {
        LockHold current = lock.followingWait();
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
