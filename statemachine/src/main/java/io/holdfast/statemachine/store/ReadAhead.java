// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows that one log entry needs from the store, several at once if their keys are known early. The waits for
 * the memory then overlap, and RocksDB searches each of its indexes and filters once. This never changes a result or a
 * count of work.
 */
final class ReadAhead {
    /** Number of rows from which it is worth collecting their keys. */
    static final int LEAST_ROWS = 8;

    /** Number of items whose cached rows are loaded together. More would evict them from the processor's cache. */
    private static final int CACHED_WINDOW = 64;

    /** The same for rows in RocksDB. It sorts the keys, so more of them share the searches in each file and index. */
    private static final int UNCACHED_WINDOW = 1_024;

    /** Reading ahead costs about as much as it saves if one of this many rows misses a cache. */
    private static final int ROWS_PER_MISS = 4;

    /** Bytes after which an entry only prefetches. A command that is refused counts no work for its row. */
    private static final int ENTRY_BYTES = 1 << 20;

    private final StoreReader store;
    private Map<Key, byte[]> ahead = Map.of();

    // Counts of the current entry.
    private int items;
    private int searches;
    private int found;
    private long bytes;

    private long uncachedBefore;

    /** True if the last entry with many items has missed the decoded rows often. Smaller entries predict nothing. */
    private boolean searchesStore;

    /** True if that entry has read many rows from RocksDB. */
    private boolean missesCaches;

    ReadAhead(StoreReader store) {
        this.store = store;
    }

    /** Returns the most items for one call of {@link #expect}. It changes only between entries. */
    int window() {
        return missesCaches ? UNCACHED_WINDOW : CACHED_WINDOW;
    }

    /** Forgets the rows of earlier items, and returns whether the next ones probably search the store for many. */
    boolean expect(int nextItems) {
        ahead = Map.of();
        items += nextItems;
        return nextItems >= LEAST_ROWS && (searchesStore || missesCaches);
    }

    /** Reads rows for later calls of {@link #get}. */
    void read(List<Key> keys) {
        if (keys.size() < LEAST_ROWS) {
            return;
        }
        store.prefetch(keys);
        if (missesCaches && bytes < ENTRY_BYTES) {
            Map<Key, byte[]> earlier = ahead;
            ahead = store.getSome(keys);
            for (byte[] row : ahead.values()) {
                bytes += row.length;
            }
            if (!earlier.isEmpty()) {
                ahead = new LinkedHashMap<>(ahead);
                ahead.putAll(earlier);
            }
        }
    }

    /** Returns the same as {@link StoreReader#get}. */
    byte @Nullable [] get(Key key) {
        byte[] row = ahead.isEmpty() ? null : ahead.get(key);
        row = row != null ? row : store.find(key);
        searches++;
        found += row == null ? 0 : 1;
        return row;
    }

    /** Forgets the rows. It must be called before the store changes. */
    void endEntry() {
        ahead = Map.of();
        long uncached = store.uncachedReads();
        if (items >= LEAST_ROWS) {
            searchesStore = searches >= Math.max(LEAST_ROWS, items / ROWS_PER_MISS);
            missesCaches = uncached - uncachedBefore >= Math.max(LEAST_ROWS, found / ROWS_PER_MISS);
        }
        uncachedBefore = uncached;
        items = 0;
        searches = 0;
        found = 0;
        bytes = 0;
    }
}
