// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Chooses the layout of the Bloom filters and indexes in new tables of RocksDB. A whole one saves a search for each
 * table and read. But each miss of the cache loads all of it, so a large state needs partitions.
 */
final class TableLayout {
    /** Largest cache that counts, because a snapshot may move to a node with the default memory. */
    private static final long MOST_CACHE_BYTES = 48L << 20;

    /** Longest key for whole indexes. With longer ones, an index could outgrow the cache between two checkpoints. */
    static final int MOST_KEY_BYTES = 256;

    /** The layouts for a growing state. RocksDB partitions a filter only together with the index. */
    private enum Layout {
        WHOLE("index_type=kBinarySearch;partition_filters=false"),
        PARTITIONED_INDEX("index_type=kTwoLevelIndexSearch;partition_filters=false"),
        PARTITIONED("index_type=kTwoLevelIndexSearch;partition_filters=true");

        private final String options;

        Layout(String options) {
            this.options = options;
        }
    }

    private final long mostFilterBytes;
    private final long mostIndexBytes;
    private @Nullable Layout chosen;
    private volatile boolean hasLongKeys;

    TableLayout(StoreMemory memory) {
        long cacheBytes = Math.min(MOST_CACHE_BYTES, memory.blockCacheBytes());
        mostFilterBytes = cacheBytes * 2 / 3;
        mostIndexBytes = cacheBytes / 8;
    }

    /** Partitions the indexes from the first long key on. It must be called before the changes are written. */
    void prepare(RocksDB db, List<Store.Change> changes) throws RocksDBException {
        if (!hasLongKeys && changes.stream().anyMatch(change -> change.key.length() > MOST_KEY_BYTES)) {
            synchronized (this) {
                hasLongKeys = true;
                if (chosen == Layout.WHOLE) {
                    choose(db, Layout.PARTITIONED_INDEX);
                }
            }
        }
    }

    /**
     * Adapts the layout to the size of all filters and indexes. Partitioned filters are final, because the sizes are
     * read from each table.
     */
    synchronized void adapt(RocksDB db) throws RocksDBException {
        if (chosen == Layout.PARTITIONED) {
            return;
        }
        Layout best = best(db.getMapProperty("rocksdb.aggregated-table-properties"));
        if (best != chosen) {
            choose(db, best);
        }
    }

    private void choose(RocksDB db, Layout layout) throws RocksDBException {
        chosen = trySet(db, layout.options) ? layout : Layout.PARTITIONED;
    }

    private Layout best(Map<String, String> sizes) {
        if (Long.parseLong(sizes.get("filter_size")) > mostFilterBytes) {
            return Layout.PARTITIONED;
        }
        boolean isLarge = hasLongKeys || Long.parseLong(sizes.get("index_size")) > mostIndexBytes;
        return isLarge ? Layout.PARTITIONED_INDEX : Layout.WHOLE;
    }

    /**
     * Changes options of new tables, which RocksDB's Java builder lacks. Returns false if this version of RocksDB
     * cannot: the host of an embedded node may bring an older one.
     */
    static boolean trySet(RocksDB db, String options) throws RocksDBException {
        try {
            Constructor<MutableColumnFamilyOptions> named =
                    MutableColumnFamilyOptions.class.getDeclaredConstructor(String[].class, String[].class);
            named.setAccessible(true);
            String[] names = {"block_based_table_factory"};
            db.setOptions(named.newInstance(names, new String[] {"{" + options + "}"}));
            return true;
        } catch (ReflectiveOperationException e) {
            return false;
        } catch (RocksDBException e) {
            if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.InvalidArgument) {
                throw e;
            }
            return false;
        }
    }
}
