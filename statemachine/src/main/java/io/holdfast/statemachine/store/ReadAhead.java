// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows that one log entry needs from the store, several at once if their keys are known early. RocksDB then
 * searches each of its indexes and filters once. This never changes a result or a count of work.
 */
final class ReadAhead {
    /** Number of rows from which one call is worth collecting their keys. */
    static final int LEAST_ROWS = 8;

    /** Collecting the keys costs about as much as it saves if one of this many rows is in no cache. */
    private static final int ROWS_PER_MISS = 4;

    private final StoreReader store;
    private Map<Key, byte[]> ahead = Map.of();
    private int found;
    private long uncachedBefore;
    private boolean isUseful;

    ReadAhead(StoreReader store) {
        this.store = store;
    }

    /** Returns whether the previous entry has read many rows from RocksDB, so that the next one probably does. */
    boolean isUseful() {
        return isUseful;
    }

    /** Reads rows for later calls of {@link #get}. */
    void read(List<Key> keys) {
        if (keys.size() >= LEAST_ROWS) {
            ahead = store.getSome(keys);
        }
    }

    /** Returns the same as {@link StoreReader#get}. */
    byte @Nullable [] get(Key key) {
        byte[] row = ahead.isEmpty() ? null : ahead.get(key);
        row = row != null ? row : store.find(key);
        found += row == null ? 0 : 1;
        return row;
    }

    /** Forgets the rows. It must be called before the store changes. */
    void endEntry() {
        ahead = Map.of();
        long uncached = store.uncachedReads();
        isUseful = uncached - uncachedBefore >= Math.max(LEAST_ROWS, found / ROWS_PER_MISS);
        uncachedBefore = uncached;
        found = 0;
    }
}
