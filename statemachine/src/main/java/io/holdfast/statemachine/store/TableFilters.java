// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.lang.reflect.Constructor;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Chooses the layout of the Bloom filters in new tables of RocksDB. A whole filter saves a search for each table and
 * read. But each miss of the cache loads all of it, so a large state needs partitions.
 */
final class TableFilters {
    /** Limit for any size of the cache, because a snapshot may move to a node with the default memory. */
    private static final long MOST_BYTES = 32L << 20;

    private enum Layout {
        WHOLE,
        PARTITIONED,
        NOT_CHOSEN
    }

    private final long mostBytes;
    private Layout layout = Layout.NOT_CHOSEN;

    TableFilters(StoreMemory memory) {
        mostBytes = Math.min(MOST_BYTES, memory.blockCacheBytes() * 2 / 3);
    }

    /** Adapts the layout to the size of all filters. Partitions are final, because the size is read from each table. */
    synchronized void adapt(RocksDB db) throws RocksDBException {
        if (layout == Layout.PARTITIONED) {
            return;
        }
        long bytes = Long.parseLong(
                db.getMapProperty("rocksdb.aggregated-table-properties").get("filter_size"));
        Layout best = bytes > mostBytes ? Layout.PARTITIONED : Layout.WHOLE;
        if (best != layout) {
            layout = trySet(db, "partition_filters=" + (best == Layout.PARTITIONED)) ? best : Layout.PARTITIONED;
        }
    }

    /**
     * Changes an option of new tables, which RocksDB's Java builder lacks. Returns false if this version of RocksDB
     * cannot: the host of an embedded node may bring an older one.
     */
    static boolean trySet(RocksDB db, String option) throws RocksDBException {
        try {
            Constructor<MutableColumnFamilyOptions> named =
                    MutableColumnFamilyOptions.class.getDeclaredConstructor(String[].class, String[].class);
            named.setAccessible(true);
            String[] names = {"block_based_table_factory"};
            db.setOptions(named.newInstance(names, new String[] {"{" + option + "}"}));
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
