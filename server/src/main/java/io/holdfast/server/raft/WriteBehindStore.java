// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Uninterruptibles;
import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreException;
import io.holdfast.statemachine.store.StoreMemory;
import io.holdfast.statemachine.store.StoreReader;
import io.holdfast.statemachine.store.StoreStatistics;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Store that passes a write of many small rows to another store on a thread of its own, so that entries are applied
 * meanwhile. At most one write is pending. {@link #get} sees its rows, and {@link #getSome} leaves them out. All other
 * uses of rows wait for it. So this store never changes a result.
 *
 * <p>The caller must not change the list of a write, or start two writes at the same time. After a pending write has
 * failed, each method that would wait for it throws a {@link StoreException}.
 */
public final class WriteBehindStore implements Store {
    /** Number of rows from which a write is worth another thread. Smaller writes mostly precede a scan. */
    static final int LEAST_ROWS = 512;

    private final Store store;
    private final long maxBytes;
    private final ExecutorService writer;
    private final WaitTracker waits;
    private final Consumer<Throwable> failed;

    /** The write that the other store may still lack. One that has failed stays here. */
    private volatile @Nullable Pending pending;

    /** @param rows the last change of each key; computed on demand, because caches above answer most reads */
    private record Pending(FutureTask<?> task, Supplier<Map<Key, Change>> rows) {}

    /**
     * Creates a store that owns the other one, and closes it.
     *
     * @param memory limits the bytes of a pending write; the caller waits for a larger one
     * @param thread the name of the thread, which starts with the first pending write
     * @param waits measures the writes of that thread
     * @param failed receives the failure of a pending write on that thread, because the next write may come much later
     */
    public WriteBehindStore(
            Store store, StoreMemory memory, String thread, WaitTracker waits, Consumer<Throwable> failed) {
        this.store = store;
        this.maxBytes = memory.pendingBytes();
        this.writer = NodeThreads.single(thread);
        this.waits = waits;
        this.failed = failed;
    }

    @Override
    public void write(List<Change> changes) {
        awaitWrite();
        if (changes.size() < LEAST_ROWS
                || changes.stream().mapToLong(Change::bytes).sum() > maxBytes) {
            store.write(changes);
            return;
        }
        FutureTask<?> task = new FutureTask<>(() -> writePending(changes), null);
        pending = new Pending(task, Suppliers.memoize(() -> byKey(changes)));
        try {
            writer.execute(() -> {
                WaitTracker.Wait wait = waits.begin();
                task.run();
                wait.end();
            });
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            task.run(); // there is no thread for it
        }
    }

    private void writePending(List<Change> changes) {
        try {
            store.write(changes);
            pending = null;
        } catch (RuntimeException | Error e) {
            failed.accept(e);
            throw e;
        }
    }

    private static Map<Key, Change> byKey(List<Change> changes) {
        Map<Key, Change> rows = Maps.newHashMapWithExpectedSize(changes.size());
        changes.forEach(change -> rows.put(change.key, change));
        return rows;
    }

    private void awaitWrite() {
        Pending last = pending;
        if (last == null) {
            return;
        }
        try {
            Uninterruptibles.getUninterruptibly(last.task());
        } catch (ExecutionException e) {
            throw new StoreException("an earlier write has failed: " + e.getMessage(), e);
        }
    }

    private Map<Key, Change> pendingRows() {
        Pending last = pending;
        return last == null ? Map.of() : last.rows().get();
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        Map<Key, Change> rows = pendingRows();
        Change change = rows.isEmpty() ? null : rows.get(Key.ofBytes(key));
        return change != null ? change.value() : store.get(key);
    }

    @Override
    public Map<Key, byte[]> getSome(List<Key> keys) {
        Map<Key, Change> rows = pendingRows();
        List<Key> stored = rows.isEmpty()
                ? keys
                : keys.stream().filter(key -> !rows.containsKey(key)).toList();
        return stored.isEmpty() ? Map.of() : store.getSome(stored);
    }

    @Override
    public RowIterator scan(byte[] from, byte[] to) {
        awaitWrite();
        return store.scan(from, to);
    }

    @Override
    public @Nullable Found last(byte[] from, byte[] to) {
        awaitWrite();
        return store.last(from, to);
    }

    @Override
    public StoreReader snapshot() {
        awaitWrite();
        return store.snapshot();
    }

    @Override
    public void checkpoint(Path folder) {
        awaitWrite();
        store.checkpoint(folder);
    }

    @Override
    public byte @Nullable [] read(Path checkpoint, byte[] key) {
        return store.read(checkpoint, key);
    }

    @Override
    public void compact(LongSupplier room) {
        awaitWrite();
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

    /** Blocks until a pending write has ended, and closes the other store. */
    @Override
    public void close() {
        writer.shutdown();
        Uninterruptibles.awaitTerminationUninterruptibly(writer);
        store.close();
    }
}
