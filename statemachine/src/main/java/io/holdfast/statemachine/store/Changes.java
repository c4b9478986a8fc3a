// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Changes of the entry that is being applied, which are not in the store yet.
 *
 * <p>Each command reads and changes some of its rows several times, so reads use a hash map. A sorted map with the same
 * slots defines the order of every iteration.
 */
final class Changes {
    /**
     * Change of one row.
     *
     * @param row null if the row was removed
     * @param isNew true only if the store certainly does not have the row
     */
    record Change(@Nullable MessageLite row, boolean isNew) {}

    /** Holds the last change of a row for both maps, so that a further change updates neither. */
    private static final class Slot {
        Change change;

        Slot(Change change) {
            this.change = change;
        }
    }

    private final TreeMap<Key, Slot> sorted = new TreeMap<>();
    /** Replaced after each entry, because to clear a map that was large once takes long. */
    private Map<Key, Slot> changes = new LinkedHashMap<>();

    /** Returns the change of a row; null if it was not changed. */
    @Nullable
    Change get(Key key) {
        Slot slot = changes.get(key);
        return slot == null ? null : slot.change;
    }

    /** Returns the change of a row that was changed. */
    Change require(Key key) {
        return Objects.requireNonNull(get(key));
    }

    /** Sets the change of a row, and returns the previous one; null if there was none. */
    @Nullable
    Change put(Key key, Change change) {
        Slot added = new Slot(change);
        Slot slot = changes.putIfAbsent(key, added);
        if (slot == null) {
            sorted.put(key, added);
            return null;
        }
        Change before = slot.change;
        // Only the first change of a row refers to the store.
        slot.change = before.isNew() == change.isNew() ? change : new Change(change.row(), before.isNew());
        return before;
    }

    /** Restores the change that a row had before a {@link #put}. */
    void restore(Key key, @Nullable Change before) {
        if (before == null) {
            changes.remove(key);
            sorted.remove(key);
        } else {
            Objects.requireNonNull(changes.get(key)).change = before;
        }
    }

    /** Returns the keys of changes from {@code from} (inclusive) to {@code to} (exclusive), in order. */
    Iterator<Key> keys(Key from, Key to) {
        return sorted.subMap(from, to).keySet().iterator();
    }

    /** Returns the greatest changed key below {@code end}; null if there is none. */
    @Nullable
    Key lower(Key end) {
        return sorted.lowerKey(end);
    }

    int size() {
        return sorted.size();
    }

    /** Passes each change to the consumer, in the order of the keys. */
    void forEach(BiConsumer<Key, Change> to) {
        sorted.forEach((key, slot) -> to.accept(key, slot.change));
    }

    /** Returns an action that adds the current changes to other ones. Later changes do not affect it. */
    Consumer<Changes> copy() {
        List<Key> changed = new ArrayList<>(changes.keySet());
        List<Change> rows = changes.values().stream().map(slot -> slot.change).toList();
        return other -> {
            for (int i = 0; i < changed.size(); i++) {
                other.put(changed.get(i), rows.get(i));
            }
        };
    }

    void clear() {
        sorted.clear();
        changes = new LinkedHashMap<>();
    }
}
