// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import com.google.common.base.Suppliers;
import com.google.common.util.concurrent.Uninterruptibles;
import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreException;
import io.holdfast.statemachine.store.StoreReader;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Store that answers most reads of missing keys from a Bloom filter. RocksDB would check each memtable and each level.
 *
 * <p>The filter covers the tables with many such reads. Another thread fills it from a snapshot, and each write adds
 * its keys. Removed keys stay in it, so it is filled again when useless reads have cost more than the last scan.
 */
final class FilteredStore extends WatchedStore {
    /** Useless reads of a table before the first scan. */
    static final int MIN_MISSES = 4_096;

    private static final Logger LOG = LoggerFactory.getLogger(FilteredStore.class);

    /** Bytes of values that cost a scan as much as one row. */
    private static final int ROW_BYTES = 128;

    private final Store unwatched;
    private final Supplier<ByteBuffer> memory;
    private final long[] misses = new long[128];
    /** Tables whose written keys enter the filter. */
    private final BitSet tables = new BitSet();

    /** The filter. Each key has four bits in one word. */
    private ByteBuffer words = ByteBuffer.allocate(0);

    /**
     * Tables whose last {@link #getSome} found all its keys. The next call then skips the filter, which would probably
     * reject no key. Only the applying thread uses this field.
     */
    private final BitSet hadAll = new BitSet();

    /** Keeps the compiler from removing the reads of {@link #prefetch}. */
    @SuppressWarnings("UnusedVariable")
    private int touched;

    private boolean isComplete;
    private volatile long scanCost;
    private volatile @Nullable Thread filling;
    private volatile boolean closed;

    /** Creates a store that takes over the {@link #memory} of a filter. Its previous store must be closed. */
    FilteredStore(Store store, WaitTracker waits, Supplier<ByteBuffer> memory) {
        super(store, waits);
        this.unwatched = store;
        this.memory = memory;
    }

    /** Returns memory that is allocated at its first use. Stores reuse it, because only the collector could free it. */
    static Supplier<ByteBuffer> memory(int bytes) {
        return Suppliers.memoize(() -> ByteBuffer.allocateDirect(bytes / Long.BYTES * Long.BYTES));
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return find(Key.ofBytes(key));
    }

    @Override
    public byte @Nullable [] find(Key key) {
        if (isAbsent(key)) {
            return null;
        }
        byte[] value = super.get(key.bytes());
        if (value == null) {
            missed(key.table());
        }
        return value;
    }

    @Override
    public synchronized void prefetch(List<Key> keys) {
        if (isComplete) {
            int[] offsets = new int[keys.size()];
            Arrays.setAll(offsets, i -> offset(hash(keys.get(i))));
            int sum = 0;
            for (int at : offsets) {
                sum += words.get(at);
            }
            touched = sum;
        }
    }

    @Override
    public Map<Key, byte[]> getSome(List<Key> keys) {
        int table = keys.isEmpty() ? 0 : keys.get(0).table();
        List<Key> likely = hadAll.get(table)
                ? keys
                : keys.stream().filter(key -> !isAbsent(key)).toList();
        Map<Key, byte[]> found = likely.isEmpty() ? Map.of() : super.getSome(likely);
        hadAll.set(table, found.size() == keys.size());
        return found;
    }

    /** Returns true only if the store certainly lacks the key. */
    synchronized boolean isAbsent(Key key) {
        if (!isComplete || !tables.get(key.table())) {
            return false;
        }
        long hash = hash(key);
        return (~words.getLong(offset(hash)) & bits(hash)) != 0;
    }

    /** Holds the lock for both steps, so that a key is either added or in the snapshot of the next scan. */
    @Override
    public synchronized void write(List<Change> changes) {
        if (!tables.isEmpty()) {
            long[] hashes = new long[changes.size()];
            int count = 0;
            for (Change change : changes) {
                if (tables.get(change.key.table())) {
                    hashes[count++] = hash(change.key);
                }
            }
            for (int i = 0; i < count; i++) { // in a loop of their own, the cache misses overlap
                add(hashes[i]);
            }
        }
        super.write(changes);
    }

    private synchronized void add(byte[] key) {
        add(hash(Key.ofBytes(key)));
    }

    private void add(long hash) {
        int at = offset(hash);
        words.putLong(at, words.getLong(at) | bits(hash));
    }

    private synchronized void missed(int table) {
        Thread last = filling;
        if (last != null && last.isAlive()) {
            return;
        }
        if (++misses[table] >= Math.max(MIN_MISSES, scanCost)) {
            misses[table] = 0;
            Thread next = NodeThreads.create("key-filter", () -> fill(table));
            filling = next;
            next.start();
        }
    }

    private void fill(int further) {
        try (StoreReader snapshot = restart(further)) {
            long cost = 0;
            long maxCost = 2L * words.capacity(); // more keys would set nearly all bits
            for (int table : tables.stream().toArray()) {
                try (RowIterator rows = snapshot.scan(new byte[] {(byte) table}, new byte[] {(byte) (table + 1)})) {
                    while (!closed && cost < maxCost && rows.next()) {
                        add(rows.key());
                        cost += 1 + rows.value().length / ROW_BYTES;
                    }
                }
            }
            synchronized (this) {
                scanCost = cost;
                isComplete = !closed && cost < maxCost;
            }
        } catch (StoreException | OutOfMemoryError e) {
            scanCost = Long.MAX_VALUE;
            LOG.warn("filter of keys not filled; reads continue without it cause={}", e.toString());
        }
    }

    private synchronized StoreReader restart(int further) {
        isComplete = false;
        words = memory.get();
        for (int at = 0; at < words.capacity(); at += Long.BYTES) {
            words.putLong(at, 0);
        }
        tables.set(further);
        return unwatched.snapshot();
    }

    /** Spreads a key's own hash. With ten million stored keys, 0.2 % of the missing ones have the hash of one. */
    private static long hash(Key key) {
        long spread = key.hashCode() * Key.SPREAD;
        return spread ^ spread >>> Integer.SIZE;
    }

    private int offset(long hash) {
        return Long.BYTES * (int) ((hash >>> 24) % (words.capacity() / Long.BYTES));
    }

    private static long bits(long hash) {
        return (1L << hash) | (1L << (hash >>> 6)) | (1L << (hash >>> 12)) | (1L << (hash >>> 18));
    }

    @Override
    public void close() {
        closed = true;
        Optional.ofNullable(filling).ifPresent(Uninterruptibles::joinUninterruptibly);
        super.close();
    }
}
