// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Cache of decoded rows, least recently used first out. The number of rows and the sum of their weights are limited.
 * The cache never changes a result.
 */
final class RowCache {
    /** Bytes that a row takes in addition to its weight: key, entry and message object. */
    private static final int OVERHEAD_BYTES = 200;
    /** A row is not cached if it is heavier than the limit divided by this number: it would evict too many others. */
    private static final int MAX_SHARE = 3;

    private final LinkedHashMap<Key, Entry> rows = new LinkedHashMap<>(1024, 0.75f, true);
    private final long maxWeight;
    private final int maxRows;
    private long weight;

    private record Entry(MessageLite row, long weight) {}

    RowCache(long maxWeight, int maxRows) {
        this.maxRows = maxRows;
        this.maxWeight = maxWeight;
    }

    @Nullable
    MessageLite get(Key key) {
        Entry entry = rows.get(key);
        return entry == null ? null : entry.row();
    }

    /**
     * Adds a row, or replaces it.
     *
     * @param rowWeight approximate number of bytes that the row and its key take on the heap
     */
    void put(Key key, MessageLite row, long rowWeight) {
        if (rowWeight > maxWeight / MAX_SHARE) {
            remove(key);
            return;
        }
        Entry entry = new Entry(row, OVERHEAD_BYTES + rowWeight);
        forget(rows.put(key, entry));
        weight += entry.weight();
        while (weight > maxWeight || rows.size() > maxRows) {
            Map.Entry<Key, Entry> eldest = rows.entrySet().iterator().next();
            remove(eldest.getKey());
        }
    }

    void remove(Key key) {
        forget(rows.remove(key));
    }

    private void forget(@Nullable Entry entry) {
        if (entry != null) {
            weight -= entry.weight();
        }
    }
}
