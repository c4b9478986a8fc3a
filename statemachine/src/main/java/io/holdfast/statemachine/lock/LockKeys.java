// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.rows.LockKeyRow;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.LockTableRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;

/**
 * Adds and removes the rows of keys. A key has rows exactly while it is held, awaited or closed. They are added as new
 * rows, so the buffer drops those of a short hold, and RocksDB gets neither them nor their tombstones.
 */
final class LockKeys {
    /** Lock tables: {@code object -> LockTableRow}. */
    static final Table<LockTableRow> LOCK_TABLES =
            Table.withoutValues(83, "LOCK_TABLES", LockTableRow.parser(), ClusterVersions.LOCK_TABLES);

    private LockKeys() {}

    /** Returns the lock of a key that is not in use. */
    static LockRow unused(ObjectId object, LockTableRow table, String key) {
        return LockRow.newBuilder()
                .setTable(object.value())
                .setKey(key)
                .setReentrant(true)
                .setCertain(true)
                .setDelay(table.getDelay())
                .setRefusesDeadlock(table.getRefusesDeadlock())
                .build();
    }

    /** Adds the rows of a key that was not in use. */
    static void add(ApplyContext context, ObjectId id, LockRow lock) {
        LockKeyRow key = LockKeyRow.newBuilder().setLock(id.value()).build();
        context.rows().insertUnread(KeyLocks.LOCK_KEYS, KeyLocks.LOCK_KEYS.key(lock.getTable(), lock.getKey()), key);
        context.rows().insertUnread(Tables.LOCKS, Tables.LOCKS.key(id.value()), lock);
        count(context, lock, +1);
    }

    /** Replaces the lock of a key, or removes the key if it is not in use any more. */
    static void write(ApplyContext context, ObjectId id, LockRow lock) {
        Rows rows = context.rows();
        if (LockOwnership.isFree(lock)
                && !LockOwnership.isClosed(lock)
                && lock.getWaiters().getLength() == 0) {
            rows.deleteUnread(KeyLocks.LOCK_KEYS, KeyLocks.LOCK_KEYS.key(lock.getTable(), lock.getKey()));
            rows.delete(Tables.LOCKS, Tables.LOCKS.key(id.value()));
            count(context, lock, -1);
        } else {
            rows.update(Tables.LOCKS, Tables.LOCKS.key(id.value()), lock);
        }
    }

    private static void count(ApplyContext context, LockRow lock, int change) {
        Key key = LOCK_TABLES.key(lock.getTable());
        LockTableRow table = context.rows().require(LOCK_TABLES, key);
        context.rows()
                .upsert(
                        LOCK_TABLES,
                        key,
                        table.toBuilder().setKeys(table.getKeys() + change).build());
    }

    /** Removes the lock of a key whose table was deleted. Its holder may have ended since, and its timer fired. */
    static void sweep(ApplyContext context, ObjectId id) {
        LockRow lock = LockOwnership.require(context.rows(), id);
        context.rows().deleteUnread(Tables.LOCKS, Tables.LOCKS.key(id.value()));
        context.sessions().removeHolding(new SessionId(lock.getSession()), id);
        context.timers().disarmIfArmed(Math.max(lock.getLeaseUntil(), lock.getClosedUntil()), id, 0);
        if (lock.getWaiters().getLength() > 0) {
            context.serveLater(id); // refuses them, as for each deleted object
        }
    }
}
