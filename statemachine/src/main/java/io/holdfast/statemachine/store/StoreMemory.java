// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

/**
 * Sizes of the caches and buffers of a store. They change no result and no count of work, so replicas may differ.
 *
 * @param percent the sizes in relation to the default ones; positive
 * @param encodedBytes the size of the {@link EncodedRows}
 */
public record StoreMemory(int percent, long encodedBytes) {
    public static final StoreMemory DEFAULT = new StoreMemory(100);

    private static final long MEMTABLE_BYTES = 32L << 20;
    private static final long BLOCK_CACHE_BYTES = 64L << 20;

    /** Upper bound for the parts that are written at once, because entries may wait meanwhile. */
    private static final int MAX_WRITTEN_PERCENT = 400;

    /** Share of the default memory that RocksDB leaves to encoded rows, which save far more time for each byte. */
    private static final int LENT_PERCENT = 25;

    /** Least direct memory that encoded rows leave to the filter, the log and network buffers. */
    private static final long OTHER_DIRECT_BYTES = 128L << 20;

    /** Creates sizes without encoded rows. */
    public StoreMemory(int percent) {
        this(percent, 0);
    }

    /** Returns these sizes for a JVM with that many bytes of direct memory. Encoded rows get at most half of them. */
    public StoreMemory withinDirect(long limit) {
        long room = limit - Math.max(limit / 2, OTHER_DIRECT_BYTES);
        return new StoreMemory(percent, Math.max(0, Math.min(encodedBytes, room)));
    }

    /** Returns the upper bound on the heap for decoded and buffered rows. */
    public long heapBytes() {
        return cacheBytes() + bufferBytes() + pendingBytes() + itemBytes();
    }

    /** Returns the upper bound on the encoded rows and the filter, and on the caches of RocksDB. */
    public long nativeBytes() {
        return encodedBytes + filterBytes() + blockCacheBytes() + RocksOptions.MEMTABLES * memtableBytes();
    }

    /** Returns the size of the filter for missing keys. It should have a byte for each key. */
    public int filterBytes() {
        return (int) written(8L << 20);
    }

    long cacheBytes() {
        return scaled(16L << 20);
    }

    /** Returns the number of decoded rows. The collector pauses about 1 ms for each 1,000 new ones. */
    int cacheRows() {
        return (int) scaled(16_384);
    }

    /** Returns the number of rows at which the buffer is written. RocksDB takes a few milliseconds for them. */
    int bufferRows() {
        return (int) written(4_096);
    }

    long bufferBytes() {
        return written(4L << 20);
    }

    /** Returns the most bytes of keys and rows that may be on their way to RocksDB while the buffer fills again. */
    public long pendingBytes() {
        return written(1L << 20);
    }

    /** Returns the heap for new outcomes and items of queues: by default about 29,000 items of 100 bytes. */
    long itemBytes() {
        return written(8L << 20);
    }

    long memtableBytes() {
        return written(MEMTABLE_BYTES) - lent(MEMTABLE_BYTES);
    }

    /** Returns the size of the cache for blocks, indexes and filters, however large the state is. */
    long blockCacheBytes() {
        return scaled(BLOCK_CACHE_BYTES) - lent(BLOCK_CACHE_BYTES);
    }

    private long lent(long byDefault) {
        return encodedBytes == 0 ? 0 : Math.min(byDefault, scaled(byDefault)) * LENT_PERCENT / 100;
    }

    private long scaled(long byDefault) {
        return byDefault * percent / 100;
    }

    private long written(long byDefault) {
        return byDefault * Math.min(percent, MAX_WRITTEN_PERCENT) / 100;
    }
}
