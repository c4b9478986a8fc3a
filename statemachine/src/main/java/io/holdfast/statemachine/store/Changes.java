// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import io.holdfast.statemachine.store.Store.Change;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Changes of the entry that is being applied, which are not in the store yet.
 *
 * <p>Each command reads and changes some of its rows several times, so reads use a hash map. Most entries scan
 * nothing, so the keys of a table are sorted only from its first scan on.
 */
final class Changes {
    /** Replaced after each entry, because to clear a map that was large once takes long. */
    private Map<Key, Change> changes = new LinkedHashMap<>();

    /** Changed keys of the tables that this entry has scanned, by the numbers of the tables. */
    private final Map<Integer, NavigableSet<Key>> sorted = new TreeMap<>();

    /** Returns the change of a row; null if it was not changed. */
    @Nullable
    Change get(Key key) {
        return changes.get(key);
    }

    /** Returns the change of a row that was changed. */
    Change require(Key key) {
        return Objects.requireNonNull(get(key));
    }

    /** Sets the change of a row, and returns the previous one; null if there was none. */
    @Nullable
    Change put(Change change) {
        Change before = changes.put(change.key, change);
        if (before != null && before.isNew() != change.isNew()) {
            changes.put(change.key, change.after(before));
        }
        NavigableSet<Key> keys = (before != null || sorted.isEmpty()) ? null : sorted.get(change.key.table());
        if (keys != null) {
            keys.add(change.key);
        }
        return before;
    }

    /** Restores the change that a row had before a {@link #put}. */
    void restore(Key key, @Nullable Change before) {
        if (before != null) {
            changes.put(key, before);
            return;
        }
        changes.remove(key);
        NavigableSet<Key> keys = sorted.get(key.table());
        if (keys != null) {
            keys.remove(key);
        }
    }

    /** Returns the changed keys of a table. The caller must not change them. */
    NavigableSet<Key> keys(Table<?> table) {
        return sorted.computeIfAbsent((int) table.prefix(), this::sort);
    }

    private NavigableSet<Key> sort(int table) {
        NavigableSet<Key> keys = new TreeSet<>();
        for (Key key : changes.keySet()) {
            if (key.table() == table) {
                keys.add(key);
            }
        }
        return keys;
    }

    /** Returns a new array with the last change of each row. */
    Change[] toArray() {
        return changes.values().toArray(new Change[changes.size()]);
    }

    void clear() {
        sorted.clear();
        changes = new LinkedHashMap<>(2 * changes.size()); // the next entry is probably as large
    }
}
