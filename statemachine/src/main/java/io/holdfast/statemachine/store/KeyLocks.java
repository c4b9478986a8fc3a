// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.rows.LockKeyRow;
import io.holdfast.statemachine.rows.LockRow;
import org.jspecify.annotations.Nullable;

/**
 * Relates the locks of keys to their tables. Such a lock has an id, with waiters, holdings and a timer under it, but it
 * is no object: it has the rights and the lifetime of its table.
 */
public final class KeyLocks {
    /** Keys of lock tables that are in use: {@code object | key -> LockKeyRow}. */
    public static final Table<LockKeyRow> LOCK_KEYS =
            Table.withoutValues(84, "LOCK_KEYS", LockKeyRow.parser(), ClusterVersions.LOCK_TABLES);

    private KeyLocks() {}

    /** Returns the row of the lock with that id; null unless it is the lock of a key. */
    public static @Nullable LockRow find(View view, long id) {
        LockRow lock =
                view.version() >= ClusterVersions.LOCK_TABLES ? view.get(Tables.LOCKS, Tables.LOCKS.key(id)) : null;
        return lock == null || lock.getTable() == 0 ? null : lock;
    }

    /** Returns the id of the lock of a key; 0 if the key is not in use. */
    public static long idOf(View view, long table, String key) {
        LockKeyRow row = view.get(LOCK_KEYS, LOCK_KEYS.key(table, key));
        return row == null ? 0 : row.getLock();
    }

    /** Returns whether the lock belongs to a deleted table. It counts as deleted, and a sweep removes its rows. */
    public static boolean isDeleted(View view, LockRow lock) {
        return lock.getTable() != 0 && view.get(Tables.OBJECTS, Tables.OBJECTS.key(lock.getTable())) == null;
    }

    /** Returns the name of the lock of a key, for people. */
    public static String name(String table, LockRow lock) {
        return table + "[" + lock.getKey() + "]";
    }
}
