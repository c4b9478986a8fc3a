// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.LockInspection;
import io.holdfast.protocol.v1.LockKeyPage;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.View;
import org.jspecify.annotations.Nullable;

/** Describes locks for operators. It checks no rights. */
public final class LockReports {
    private LockReports() {}

    /** Returns the grant of the holder or of the oldest reader; null for a free lock and for an election. */
    public static @Nullable LockRow oldestGrant(View view, LockRow lock) {
        if (LockOwnership.isFree(lock)) {
            return lock.getReaders() == 0
                    ? null
                    : ReadGrants.oldest(view, lock, 1).get(0);
        }
        return lock.getElection() || KeyLocks.isDeleted(view, lock) ? null : lock;
    }

    /** Returns the state of a grant, with the number of waiters of its lock. */
    public static LockInspection state(ReadContext context, LockRow lock, LockRow grant) {
        return LockMachine.state(context, grant)
                .setWaiters(LockTableMachine.countWaiters(lock))
                .build();
    }

    /** Returns up to {@code limit} keys of a table that have the prefix, and are not less than {@code first}. */
    public static LockKeyPage keys(ReadContext context, long table, String prefix, String first, int limit) {
        Key from = KeyLocks.LOCK_KEYS.key(table, first.startsWith(prefix) ? first : prefix);
        Key to = KeyLocks.LOCK_KEYS.key(table, prefix).afterPrefix();
        LockKeyPage.Builder page = LockKeyPage.newBuilder();
        for (var key : context.view().scan(KeyLocks.LOCK_KEYS, from, to, limit + 1)) {
            if (page.getKeysCount() == limit) {
                page.setNext(key.key().text(1));
            } else {
                ObjectId lock = new ObjectId(key.row().getLock());
                page.addKeys(LockTableMachine.inspect(context, lock, LockTableMachine::countWaiters));
            }
        }
        return page.build();
    }
}
