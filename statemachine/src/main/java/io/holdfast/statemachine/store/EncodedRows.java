// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import io.holdfast.statemachine.store.Table.Buffering;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cache of small rows of RocksDB, as bytes outside the heap. The collector would copy decoded rows, and RocksDB needs
 * microseconds even for a cached block. Not thread-safe.
 */
public final class EncodedRows {
    /** Largest size. The hash of a key has no bits for more shards. */
    public static final long MAX_BYTES = 4L << 30;

    private static final Logger LOG = LoggerFactory.getLogger(EncodedRows.class);
    private static final int SHARD_BYTES = 4 << 20;

    /**
     * Number of read or new rows for each further shard. So a small state takes little memory, and no entry
     * allocates much. A row that is written before its shard exists costs a read later.
     */
    private static final int ROWS_PER_SHARD = 256;

    /** Number of changes whose rows are loaded together. They fit the processor's first cache. */
    private static final int PREFETCHED_ROWS = 64;

    private final List<RowRing> shards = new ArrayList<>();
    private final int count;
    private final int shardBytes;

    /** Tables that had a read, even of a missing row, by their numbers. A bulk load reads only missing rows. */
    private final boolean[] isRead = new boolean[256];

    private boolean mayGrow = true;
    private long reads;
    private long rows;

    /** Keeps the compiler from removing the reads of {@link #prefetch}. */
    @SuppressWarnings("UnusedVariable")
    private int touched;

    /** Creates a cache of at most that size, which may be 0. */
    public EncodedRows(long bytes) {
        this((int) (bytes / SHARD_BYTES), SHARD_BYTES);
    }

    EncodedRows(int count, int shardBytes) {
        this.count = count;
        this.shardBytes = shardBytes;
    }

    /** Removes all rows. The next store reuses the memory, because only the collector could free it. */
    void clear() {
        shards.forEach(RowRing::clear);
    }

    /** Returns the bytes of a row; null if the cache does not have it. */
    byte @Nullable [] get(Key key) {
        isRead[key.table()] = true;
        RowRing shard = shardOf(key);
        return shard == null ? null : shard.get(key);
    }

    /** Loads rows into the processor's cache, and changes nothing else. */
    void prefetch(List<Key> keys) {
        int[] hashes = new int[keys.size()];
        RowRing[] rings = new RowRing[hashes.length];
        int size = 0;
        for (Key key : keys) {
            RowRing shard = isRead[key.table()] ? shardOf(key) : null;
            if (shard != null) {
                hashes[size] = key.hashCode();
                rings[size++] = shard;
            }
        }
        touched = RowRing.prefetch(rings, hashes, size);
    }

    /** Adds a row that {@link #get} has not found, and that was read from the store. */
    void add(Key key, byte[] value) {
        isRead[key.table()] = true;
        reads++;
        try {
            grow();
            RowRing shard = shardOf(key);
            if (shard != null) {
                shard.add(key, value);
            }
        } catch (OutOfMemoryError e) {
            disable(e);
        }
    }

    private void grow() {
        if (++rows % ROWS_PER_SHARD == 0 && shards.size() < count && mayGrow) {
            shards.add(new RowRing(shardBytes));
        }
    }

    /** Drops all shards and stops the growth, because the direct memory is at its limit. */
    private void disable(OutOfMemoryError cause) {
        LOG.warn(
                "cache of encoded rows is off until a restart; raise -XX:MaxDirectMemorySize cause={}",
                cause.toString());
        mayGrow = false;
        shards.clear();
    }

    /** Returns the number of calls of {@link #add}. */
    long reads() {
        return reads;
    }

    /** Applies changes of the store in their order. */
    void update(List<Store.Change> changes) {
        for (int from = 0; from < changes.size(); from += PREFETCHED_ROWS) {
            List<Store.Change> part = changes.subList(from, Math.min(from + PREFETCHED_ROWS, changes.size()));
            List<Key> keys = new ArrayList<>(part.size());
            for (Store.Change change : part) {
                keys.add(change.key);
            }
            prefetch(keys);
            part.forEach(this::update);
        }
    }

    /** Applies a change of the store. A row that the cache lacks is added if its table had a read. */
    void update(Store.Change change) {
        if (!isRead[change.key.table()]) {
            return;
        }
        try {
            if (change.isNew() && change.is(Buffering.CACHED)) {
                grow();
            }
            RowRing shard = shardOf(change.key);
            if (shard == null || shard.update(change) || !change.is(Buffering.CACHED)) {
                return;
            }
            byte[] value = change.value();
            if (value != null) {
                shard.add(change.key, value);
            }
        } catch (OutOfMemoryError e) {
            disable(e);
        }
    }

    private @Nullable RowRing shardOf(Key key) {
        int number = count == 0 ? 0 : (key.hashCode() >>> RowRing.TAG_BITS) % count;
        return number < shards.size() ? shards.get(number) : null;
    }
}
