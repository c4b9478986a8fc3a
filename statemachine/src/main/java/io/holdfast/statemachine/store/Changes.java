// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Changes of the entry that is being applied, which are not in the store yet.
 *
 * <p>Each command reads and changes some of its rows several times, so reads use a hash map. A sorted set of the keys
 * defines the order of every iteration.
 */
final class Changes {
    /**
     * Change of one row.
     *
     * @param row null if the row was removed
     * @param isNew true only if the store certainly does not have the row
     */
    record Change(@Nullable MessageLite row, boolean isNew) {}

    private final TreeSet<Key> keys = new TreeSet<>();
    /** Replaced after each entry, because to clear a map that was large once takes long. */
    private Map<Key, Change> changes = new LinkedHashMap<>();

    /** Returns the change of a row; null if it was not changed. */
    @Nullable
    Change get(Key key) {
        return changes.get(key);
    }

    /** Returns the change of a row that was changed. */
    Change require(Key key) {
        return Objects.requireNonNull(changes.get(key));
    }

    /** Sets the change of a row, and returns the previous one; null if there was none. */
    @Nullable
    Change put(Key key, Change change) {
        Change before = changes.put(key, change);
        if (before == null) {
            keys.add(key);
        } else if (before.isNew() != change.isNew()) { // only the first change of a row refers to the store
            changes.put(key, new Change(change.row(), before.isNew()));
        }
        return before;
    }

    /** Restores the change that a row had before a {@link #put}. */
    void restore(Key key, @Nullable Change before) {
        if (before == null) {
            changes.remove(key);
            keys.remove(key);
        } else {
            changes.put(key, before);
        }
    }

    /** Returns the keys of changes from {@code from} (inclusive) to {@code to} (exclusive), in order. */
    Iterator<Key> keys(Key from, Key to) {
        return keys.subSet(from, to).iterator();
    }

    /** Returns the greatest changed key below {@code end}; null if there is none. */
    @Nullable
    Key lower(Key end) {
        return keys.lower(end);
    }

    int size() {
        return keys.size();
    }

    /** Passes each change to the consumer, in the order of the keys. */
    void forEach(BiConsumer<Key, Change> to) {
        for (Key key : keys) {
            to.accept(key, require(key));
        }
    }

    /** Returns an action that adds the current changes to other ones. Later changes do not affect it. */
    Consumer<Changes> copy() {
        List<Key> changed = new ArrayList<>(changes.keySet());
        List<Change> rows = new ArrayList<>(changes.values());
        return other -> {
            for (int i = 0; i < changed.size(); i++) {
                other.put(changed.get(i), rows.get(i));
            }
        };
    }

    void clear() {
        keys.clear();
        changes = new LinkedHashMap<>();
    }
}
