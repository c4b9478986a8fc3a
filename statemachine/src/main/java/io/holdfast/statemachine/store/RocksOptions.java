// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.util.Properties;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;

/** Configuration of a {@link RocksStore}, with the native objects that it needs. Close it after the database. */
final class RocksOptions implements AutoCloseable {
    /**
     * Maximum number of memtables, including those that wait to be flushed. RocksDB stops writes when all of them are
     * full. With its default of two, a burst of large values stopped a node for more than a second.
     */
    static final int MEMTABLES = 4;

    /**
     * Target size of the files in the first two levels below the new tables. A compaction moves whole files, so one of
     * RocksDB's 64 MiB would empty most of the first level, and rewrite most of the second.
     */
    private static final long TABLE_BYTES = 16L << 20;

    /** Growth of that size with each further level, so that the files of a large state can stay open. */
    private static final int TABLE_GROWTH = 2;

    /**
     * Bytes of the next level that a new file may overlap. Its compaction rewrites them. RocksDB's 400 MiB exceed the
     * default space between {@code disk.low} and {@code disk.critical}.
     */
    private static final long COMPACTION_BYTES = 192L << 20;

    /** Share of a memtable for its Bloom filter, which saves the search for a row that is not in it. */
    private static final double MEMTABLE_FILTER_SHARE = 0.02;

    /**
     * Number of bytes after which RocksDB begins to write a new file to the disk. Each commit of the Raft log waits for
     * an fsync, which would otherwise wait for whole files of the store.
     */
    private static final long SYNC_BYTES = 1L << 20;
    /**
     * Size from which rows are kept in blob files, which compactions do not rewrite. Otherwise compactions of values of
     * up to 1 MiB took a third of the processor time of a node under load.
     */
    private static final long BLOB_BYTES = 16L << 10;
    /**
     * Number of new tables from which RocksDB delays writes. The inputs of a long compaction count too, and {@link
     * NewTables} merges later tables only at checkpoints. With large values, these tables are tiny.
     */
    private static final int DELAYING_TABLES = 48;

    /** Number of new tables from which it stops writes. Each one costs a read a check of its filter. */
    private static final int STOPPING_TABLES = 64;

    /**
     * Number of shards of the cache, as a power of two. RocksDB's default is 64 shards of 1 MiB. A few filters of 0.5
     * MiB in one shard would evict each other, and every read of a missing row would load filters again.
     */
    private static final int BLOCK_CACHE_SHARD_BITS = 2;
    /** Share of the cache for indexes, filters and blocks that were read again. Random reads would evict them. */
    private static final double PROTECTED_SHARE = 0.7;

    /**
     * Number of keys of an index that share their common beginning. With short numbered keys, an index then has a
     * quarter of its default size. More keys save little more, and a read decodes half of them.
     */
    private static final int INDEX_RESTART_INTERVAL = 8;

    private final Cache blockCache;
    private final BloomFilter bloomFilter = new BloomFilter(10);
    private final Options options;

    RocksOptions(StoreMemory memory) {
        blockCache = new LRUCache(memory.blockCacheBytes(), BLOCK_CACHE_SHARD_BITS, false, PROTECTED_SHARE);
        options = withInsertHints()
                .setCreateIfMissing(true)
                .setParanoidChecks(true)
                .setWriteBufferSize(memory.memtableBytes())
                .setMaxWriteBufferNumber(MEMTABLES)
                .setMemtablePrefixBloomSizeRatio(MEMTABLE_FILTER_SHARE)
                .setMemtableWholeKeyFiltering(true)
                .setBytesPerSync(SYNC_BYTES)
                .setEnableBlobFiles(true)
                .setMinBlobSize(BLOB_BYTES)
                .setBlobCompressionType(CompressionType.LZ4_COMPRESSION)
                .setEnableBlobGarbageCollection(true)
                .setBlobGarbageCollectionAgeCutoff(0) // until BlobCollection finds enough garbage
                .setMaxBackgroundJobs(2)
                .setMaxOpenFiles(512)
                .setKeepLogFileNum(2)
                .setMaxLogFileSize(4L << 20)
                .setLevel0FileNumCompactionTrigger(NewTables.MOST)
                .setLevel0SlowdownWritesTrigger(DELAYING_TABLES)
                .setLevel0StopWritesTrigger(STOPPING_TABLES)
                .setMaxBytesForLevelBase(MEMTABLES * memory.memtableBytes()) // full tables are merged sooner
                .setTargetFileSizeBase(TABLE_BYTES)
                .setTargetFileSizeMultiplier(TABLE_GROWTH)
                .setMaxCompactionBytes(COMPACTION_BYTES)
                .setLevelCompactionDynamicLevelBytes(true)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(blockCache)
                        .setFilterPolicy(bloomFilter)
                        .setIndexBlockRestartInterval(INDEX_RESTART_INTERVAL)
                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                        .setPartitionFilters(true) // until TableLayout knows the size of the state
                        .setPinTopLevelIndexAndFilter(true)
                        .setCacheIndexAndFilterBlocks(true)
                        .setCacheIndexAndFilterBlocksWithHighPriority(true)
                        .setPinL0FilterAndIndexBlocksInCache(true));
    }

    /** Returns options with which a memtable searches from the previous key of the same table. Writes are sorted. */
    private static Options withInsertHints() {
        Properties named = new Properties(); // the option has no setter
        named.setProperty("memtable_insert_with_hint_prefix_extractor", "rocksdb.CappedPrefix.1");
        try (DBOptions database = new DBOptions();
                ColumnFamilyOptions family = ColumnFamilyOptions.getColumnFamilyOptionsFromProps(named)) {
            return new Options(database, family);
        }
    }

    Options get() {
        return options;
    }

    @Override
    public void close() {
        options.close();
        bloomFilter.close();
        blockCache.close();
    }
}
