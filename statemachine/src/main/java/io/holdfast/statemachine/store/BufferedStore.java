// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Store that collects the changes of many writes, and passes only their net effect to another store. Most changes have
 * no lasting effect: the next command replaces the row of a counter, and removes the outcome of the previous command.
 *
 * <p>The other store always has the state after some write. Scans, snapshots and checkpoints pass the changes on first.
 * So the buffer never changes a result. After a failure of the other store, each further write fails.
 */
public final class BufferedStore implements Store {
    /** Number of rows at which the buffer is written. RocksDB takes a few milliseconds for them. */
    static final int MAX_ROWS = 4_096;

    /** Bytes of keys and values at which the buffer is written. */
    static final long MAX_BYTES = 1L << 20;

    private final Store store;

    /** First bytes of the keys in the buffer. Each table has its own first byte. */
    private final BitSet tables = new BitSet();

    private Map<Key, Change> buffer = new LinkedHashMap<>();
    private long bytes;
    private @Nullable StoreException failure;

    /** Creates a buffer that owns the store, and closes it. */
    public BufferedStore(Store store) {
        this.store = store;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        Change change = buffered(key);
        return change == null ? store.get(key) : change.value();
    }

    private synchronized @Nullable Change buffered(byte[] key) {
        return buffer.get(Key.ofBytes(key));
    }

    @Override
    public RowIterator scan(byte[] from, byte[] to) {
        flushIfChanged(from, to);
        return store.scan(from, to);
    }

    @Override
    public @Nullable Found last(byte[] from, byte[] to) {
        flushIfChanged(from, to);
        return store.last(from, to);
    }

    private synchronized void flushIfChanged(byte[] from, byte[] to) {
        int changed = tables.nextSetBit(table(from));
        if (changed >= 0 && Arrays.compareUnsigned(new byte[] {(byte) changed}, to) < 0) {
            flush();
        }
    }

    private static int table(byte[] key) {
        return key.length == 0 ? 0 : Byte.toUnsignedInt(key[0]);
    }

    @Override
    public synchronized void write(List<Change> changes) {
        if (failure != null) { // the failure may have happened on another thread
            throw new StoreException("an earlier write has failed: " + failure.getMessage(), failure);
        }
        changes.forEach(this::add);
        if (buffer.size() >= MAX_ROWS || bytes >= MAX_BYTES) {
            flush();
        }
    }

    private void add(Change change) {
        Key key = Key.ofBytes(change.key());
        Change before = buffer.put(key, change);
        boolean isNew = before == null ? change.isNew() : before.isNew();
        bytes += bytes(change) - (before == null ? 0 : bytes(before));
        tables.set(table(change.key()));
        if (isNew && change.value() == null) { // the other store never needs to receive this row
            buffer.remove(key);
            bytes -= bytes(change);
        } else if (isNew != change.isNew()) {
            buffer.put(key, new Change(change.key(), change.value(), isNew));
        }
    }

    private static long bytes(Change change) {
        byte[] value = change.value();
        return change.key().length + (value == null ? 0L : value.length);
    }

    private synchronized void flush() {
        if (!buffer.isEmpty()) {
            try {
                store.write(new ArrayList<>(buffer.values()));
            } catch (StoreException e) {
                failure = e;
                throw e;
            }
            buffer = new LinkedHashMap<>(); // clear() would take time for the whole capacity
        }
        tables.clear();
        bytes = 0;
    }

    @Override
    public StoreReader snapshot() {
        flush();
        return store.snapshot();
    }

    @Override
    public void checkpoint(Path folder) {
        flush();
        store.checkpoint(folder);
    }

    @Override
    public byte @Nullable [] read(Path checkpoint, byte[] key) {
        return store.read(checkpoint, key);
    }

    @Override
    public void compact(LongSupplier room) {
        flush();
        store.compact(room);
    }

    @Override
    public StoreStatistics statistics() {
        return store.statistics();
    }

    /** Closes the other store, and discards the buffer. Only checkpoints are durable. */
    @Override
    public void close() {
        store.close();
    }
}
