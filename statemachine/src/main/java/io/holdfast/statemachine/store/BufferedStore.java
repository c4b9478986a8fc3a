// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.Limits;
import io.holdfast.statemachine.store.Table.Buffering;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Store that collects the changes of many writes, and passes only their net effect to another store. Most changes have
 * no lasting effect: the next command replaces the row of a counter, and removes the outcome of the previous command.
 *
 * <p>Scans, snapshots and checkpoints pass the changes on first. So the buffer never changes a result, and each
 * snapshot or checkpoint has the state after some write. At other times the other store may lack <i>items</i>: new
 * rows of FIFO tables, which stay here longer. After a failure of the other store, each further write fails.
 */
public final class BufferedStore implements Store {
    /** Number of the latest items under one number that stay. A scan of their table waits until they are written. */
    public static final int KEPT_ITEMS = 1_024;

    /** Number of older items that leave with each write. A whole bulk put would prolong its entry. */
    static final int EVICTED_PER_WRITE = 2_048;

    private static final int ITEM_OVERHEAD_BYTES = 100;

    private final Store store;
    private final StoreMemory memory;
    private final EncodedRows encoded;

    /** Number of buffered changes for each first byte of a key. Each table has its own first byte. */
    private final int[] counts = new int[256];

    private Map<Key, Change> buffer = new LinkedHashMap<>();
    private long bytes;

    /** Small items, the oldest first, which may still be removed. The buffer has no such key. */
    private final Map<Key, Change> items = new LinkedHashMap<>();

    /** Keys of items behind the latest ones, the oldest first; at most those of a bulk put. Some may have left. */
    private final Deque<Key> older = new ArrayDeque<>();

    /** Tables that have had items, by their numbers. */
    private final boolean[] hasItems = new boolean[256];

    private long itemBytes;

    /** Number of running checkpoints. They may copy the other store after any write. */
    private int checkpoints;

    private @Nullable StoreException failure;

    /** Creates a buffer that owns the store, and closes it. */
    public BufferedStore(Store store) {
        this(store, StoreMemory.DEFAULT);
    }

    /** Creates a buffer with other sizes than the default ones. */
    public BufferedStore(Store store, StoreMemory memory) {
        this(store, memory, new EncodedRows(memory.encodedBytes()));
    }

    /** Creates a buffer that takes over a cache. Its previous store must be closed. */
    public BufferedStore(Store store, StoreMemory memory, EncodedRows encoded) {
        encoded.clear();
        this.encoded = encoded;
        this.store = store;
        this.memory = memory;
    }

    @Override
    public StoreMemory memory() {
        return memory;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return find(Key.ofBytes(key));
    }

    @Override
    public byte @Nullable [] find(Key key) {
        synchronized (this) {
            Change change = buffered(key);
            byte[] known = change != null ? change.value() : encoded.get(key);
            if (change != null || known != null) {
                return known;
            }
        }
        byte[] value = store.find(key); // another thread may flush meanwhile, but the buffer lacks this key
        if (value != null) {
            synchronized (this) {
                encoded.add(key, value);
            }
        }
        return value;
    }

    @Override
    public byte @Nullable [] findOnce(Key key) {
        Change change = buffered(key);
        return change != null ? change.value() : store.find(key);
    }

    @Override
    public synchronized void prefetch(List<Key> keys) {
        encoded.prefetch(keys);
        store.prefetch(keys);
    }

    @Override
    public Map<Key, byte[]> getSome(List<Key> keys) {
        Map<Key, byte[]> rows = new LinkedHashMap<>(2 * keys.size());
        List<Key> below = new ArrayList<>();
        synchronized (this) {
            for (Key key : keys) {
                if (buffered(key) != null) {
                    continue;
                }
                byte[] cached = encoded.get(key);
                if (cached == null) {
                    below.add(key);
                } else {
                    rows.put(key, cached);
                }
            }
        }
        Map<Key, byte[]> found = below.isEmpty() ? Map.of() : store.getSome(below);
        synchronized (this) {
            encoded.prefetch(below);
            found.forEach(encoded::add);
        }
        rows.putAll(found);
        return rows;
    }

    @Override
    public synchronized long uncachedReads() {
        return encoded.reads();
    }

    @Override
    public @Nullable MessageLite decoded(Key key) {
        Change change = buffered(key);
        return change == null ? null : change.row;
    }

    private synchronized @Nullable Change buffered(Key key) {
        Change item = hasItems[key.table()] ? items.get(key) : null;
        return item != null ? item : inBuffer(key);
    }

    private @Nullable Change inBuffer(Key key) {
        return counts[key.table()] == 0 ? null : buffer.get(key);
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
        int last = to.length > 1 ? table(to) : table(to) - 1;
        for (int table = table(from); table <= last; table++) {
            if (hasItems[table]) {
                limitItems(0);
            }
            if (counts[table] > 0) {
                flush();
            }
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
        for (Change change : changes) {
            hasItems[change.key.table()] |= change.is(Buffering.FIFO);
            if (hasItems[change.key.table()]) {
                addItem(change);
            } else {
                add(change);
            }
        }
        int leaving = Math.max(EVICTED_PER_WRITE, older.size() - Limits.BULK_VALUES);
        for (; leaving > 0 && !older.isEmpty(); leaving--) {
            evict(older.remove());
        }
        limitItems(memory.itemBytes());
        if (buffer.size() >= memory.bufferRows() || bytes >= memory.bufferBytes()) {
            flush();
        }
    }

    private void addItem(Change change) {
        if (change.isNew() && change.row != null && inBuffer(change.key) == null) {
            items.put(change.key, change);
            itemBytes += ITEM_OVERHEAD_BYTES + change.weight();
            long order = Math.max(0, change.key.number(1) - KEPT_ITEMS);
            Key behind = Key.of((byte) change.key.table(), change.key.number(0), order);
            if (items.containsKey(behind)) {
                older.add(behind);
            }
            return;
        }
        Change before = items.remove(change.key);
        itemBytes -= before == null ? 0 : ITEM_OVERHEAD_BYTES + before.weight();
        if (before == null) {
            add(change);
        } else if (!change.isRemoval()) { // the other store never had the item
            add(change.after(before));
        }
    }

    /** Moves the oldest items to the buffer. */
    private void limitItems(long maxBytes) {
        while (itemBytes > maxBytes) {
            evict(items.keySet().iterator().next());
        }
    }

    private void evict(Key key) {
        Change item = items.remove(key);
        if (item != null) {
            itemBytes -= ITEM_OVERHEAD_BYTES + item.weight();
            add(item);
        }
    }

    private void add(Change change) {
        Key key = change.key;
        boolean isRemoval = change.isRemoval();
        Change before = isRemoval ? buffer.remove(key) : buffer.put(key, change);
        if (before != null) {
            bytes -= before.weight();
            counts[key.table()]--;
        }
        boolean isNew = (before == null ? change : before).isNew();
        if (isNew && isRemoval) {
            return; // the other store never needs to receive this row
        }
        if (isRemoval || isNew != change.isNew()) {
            buffer.put(key, before == null ? change : change.after(before));
        }
        bytes += change.weight();
        counts[key.table()]++;
    }

    private synchronized void flush() {
        if (checkpoints > 0) {
            limitItems(0);
        }
        if (!buffer.isEmpty()) {
            List<Change> changes = new ArrayList<>(buffer.values());
            changes.replaceAll(Change::serialized);
            try {
                store.write(changes);
            } catch (StoreException e) {
                failure = e;
                throw e;
            }
            encoded.update(changes);
            buffer = new LinkedHashMap<>(2 * changes.size()); // clear() would take time for the greatest capacity
        }
        Arrays.fill(counts, 0);
        bytes = 0;
    }

    @Override
    public synchronized StoreReader snapshot() {
        limitItems(0);
        flush();
        return store.snapshot();
    }

    @Override
    public void checkpoint(Path folder) {
        countCheckpoints(+1);
        try {
            flush();
            store.checkpoint(folder);
        } finally {
            countCheckpoints(-1);
        }
    }

    private synchronized void countCheckpoints(int change) {
        checkpoints += change;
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
    public void allowCompactions(boolean isAllowed) {
        store.allowCompactions(isAllowed);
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
