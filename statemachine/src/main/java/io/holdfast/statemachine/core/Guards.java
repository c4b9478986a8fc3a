// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks guards of commands: fencing tokens that must be the current tokens of their locks when the command takes
 * effect. A command is checked when it is applied. A command that waits for a lock, for permits or for a queue is
 * checked again when its wait is granted.
 */
public final class Guards {
    private final EntryContext context;

    Guards(EntryContext context) {
        this.context = context;
    }

    /** Returns why a command with these guards has no effect; null if all tokens are current. */
    public @Nullable CommandOutcome refusal(List<Guard> guards) {
        return refusal(guards, null);
    }

    /**
     * Returns the same as {@link #refusal(List)}, while the lock {@code free} is free, although its row is not written
     * yet.
     */
    public @Nullable CommandOutcome refusal(List<Guard> guards, @Nullable ObjectId free) {
        for (Guard guard : guards) {
            if ((free != null && guard.getLock() == free.value()) || !isCurrent(guard)) {
                return CommandOutcome.refused(
                        RefusalCode.STALE_TOKEN,
                        "Token " + guard.getToken() + " is not the current token of lock " + guard.getLock()
                                + ": another owner holds the lock now, or it is free. Nothing was changed.");
            }
        }
        return null;
    }

    private boolean isCurrent(Guard guard) {
        LockRow lock = context.rows().get(Tables.LOCKS, Tables.LOCKS.key(guard.getLock()));
        if (lock != null && KeyLocks.isDeleted(context.rows(), lock)) {
            return false;
        }
        if (lock != null && lock.getReaders() > 0 && lock.getToken() != guard.getToken()) {
            return context.rows()
                            .get(Tables.READ_TOKENS, Tables.READ_TOKENS.key(lock.getReadGrants(), guard.getToken()))
                    != null;
        }
        return lock != null && lock.getToken() != 0 && lock.getToken() == guard.getToken(); // 0: the lock is free
    }
}
