// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreReader;
import io.holdfast.statemachine.store.StoreStatistics;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Store that measures each read and write of another store while it runs. The time of a whole entry does not serve,
 * because it also grows on a busy processor. Checkpoints and compactions may take long, and are not measured here.
 */
class WatchedStore implements Store {
    private final Store store;
    private final WaitTracker waits;
    private final Reader reader;

    WatchedStore(Store store, WaitTracker waits) {
        this.store = store;
        this.waits = waits;
        this.reader = new Reader(store);
    }

    private <T extends @Nullable Object> T watch(Supplier<T> operation) {
        WaitTracker.Wait wait = waits.begin();
        try {
            return operation.get();
        } finally {
            wait.end();
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return reader.get(key);
    }

    @Override
    public Map<Key, byte[]> getSome(List<Key> keys) {
        return watch(() -> store.getSome(keys));
    }

    @Override
    public RowIterator scan(byte[] from, byte[] to) {
        return reader.scan(from, to);
    }

    @Override
    public @Nullable Found last(byte[] from, byte[] to) {
        return reader.last(from, to);
    }

    @Override
    public void write(List<Change> changes) {
        WaitTracker.Wait wait = waits.begin();
        try {
            store.write(changes);
        } finally {
            wait.end();
        }
    }

    @Override
    public StoreReader snapshot() {
        return new Reader(watch(store::snapshot));
    }

    @Override
    public void checkpoint(Path folder) {
        store.checkpoint(folder);
    }

    @Override
    public byte @Nullable [] read(Path checkpoint, byte[] key) {
        return store.read(checkpoint, key);
    }

    @Override
    public void compact(LongSupplier room) {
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

    @Override
    public void close() {
        store.close();
    }

    private final class Reader implements StoreReader {
        private final StoreReader rows;

        Reader(StoreReader rows) {
            this.rows = rows;
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            return watch(() -> rows.get(key));
        }

        @Override
        public RowIterator scan(byte[] from, byte[] to) {
            return new Scan(watch(() -> rows.scan(from, to)));
        }

        @Override
        public @Nullable Found last(byte[] from, byte[] to) {
            return watch(() -> rows.last(from, to));
        }

        @Override
        public void close() {
            rows.close();
        }
    }

    private final class Scan implements RowIterator {
        private final RowIterator rows;

        Scan(RowIterator rows) {
            this.rows = rows;
        }

        @Override
        public boolean next() {
            return watch(rows::next);
        }

        @Override
        public byte[] key() {
            return rows.key();
        }

        @Override
        public byte[] value() {
            return rows.value();
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
