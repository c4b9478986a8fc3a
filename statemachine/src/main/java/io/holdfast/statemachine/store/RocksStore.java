// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.Checkpoint;
import org.rocksdb.Options;
import org.rocksdb.PerfLevel;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Store in RocksDB, without a write-ahead log. All tables share one column family. So every flush of RocksDB writes a
 * state between two writes, and a checkpoint is one flush and a few hard links.
 */
public final class RocksStore implements Store {
    /** Bytes after which {@link #getSome} reads no further rows. */
    private static final long SOME_BYTES = 1L << 20;

    /**
     * Calls of {@link #getSome} for each one that fills the cache. Their blocks are rarely read again, and would evict
     * others. Indexes, filters and popular blocks still enter it soon.
     */
    static final int READS_PER_FILL = 16;

    private static final int FILES_OF_A_CHECKPOINT = 16;

    static {
        RocksLibrary.load();
    }

    private final RocksOptions options;
    private final TableLayout layout;
    private final WriteOptions writeOptions = new WriteOptions().setDisableWAL(true);
    private final ReadOptions readOptions = new ReadOptions();
    private final ReadOptions someOptions = new ReadOptions().setValueSizeSoftLimit(SOME_BYTES);
    private final ReadOptions someUncached = new ReadOptions(someOptions).setFillCache(false);
    private final RocksDB db;
    private final BlobCollection blobs;
    /** True if rows may have been removed since the last complete compaction. */
    private volatile boolean hasGarbage = true;

    private long someReads;

    private RocksStore(Path folder, StoreMemory memory, LongSupplier room) throws RocksDBException {
        options = new RocksOptions(memory);
        layout = new TableLayout(memory);
        db = RocksDB.open(options.get(), folder.toString());
        blobs = new BlobCollection(db, folder, room);
    }

    /** Opens the store in a folder, or creates a new one there. */
    public static RocksStore open(Path folder) {
        return open(folder, StoreMemory.DEFAULT);
    }

    /** Opens or creates a store with other sizes than the default ones. */
    public static RocksStore open(Path folder, StoreMemory memory) {
        return open(folder, memory, () -> Long.MAX_VALUE);
    }

    /**
     * Opens or creates a store that moves large values in the background only as far as the disk has room.
     *
     * @param room returns the bytes that may still be written to the disk; checkpoints and compactions call it
     */
    public static RocksStore open(Path folder, StoreMemory memory, LongSupplier room) {
        try {
            Files.createDirectories(folder);
            return new RocksStore(folder, memory, room);
        } catch (IOException | RocksDBException e) {
            throw new StoreException("cannot open the store in " + folder + ": " + e.getMessage(), e);
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return get(readOptions, key);
    }

    private byte @Nullable [] get(ReadOptions how, byte[] key) {
        try {
            return db.get(how, key);
        } catch (RocksDBException e) {
            throw new StoreException("cannot read the store: " + e.getMessage(), e);
        }
    }

    @Override
    public Map<Key, byte[]> getSome(List<Key> keys) {
        stopCounters();
        ReadOptions how = ++someReads % READS_PER_FILL == 0 ? someOptions : someUncached;
        try {
            List<byte[]> values =
                    db.multiGetAsList(how, keys.stream().map(Key::bytes).toList());
            Map<Key, byte[]> found = new LinkedHashMap<>(2 * keys.size());
            for (int i = 0; i < keys.size(); i++) {
                if (values.get(i) != null) { // null also stands for an error, which get reports
                    found.put(keys.get(i), values.get(i));
                }
            }
            return found;
        } catch (RocksDBException e) {
            throw new StoreException("cannot read the store: " + e.getMessage(), e);
        }
    }

    /** Turns off RocksDB's counters for this thread. Nothing reads them, and they count each comparison of keys. */
    private void stopCounters() {
        if (RocksDB.rocksdbVersion().getMajor() >= 9) { // the host of an embedded node may bring an older one
            db.setPerfLevel(PerfLevel.DISABLE);
        }
    }

    @Override
    public RowIterator scan(byte[] from, byte[] to) {
        return new RocksRowIterator(db, null, from, to);
    }

    @Override
    public @Nullable Found last(byte[] from, byte[] to) {
        return last(null, from, to);
    }

    private @Nullable Found last(@Nullable Snapshot snapshot, byte[] from, byte[] to) {
        try (Slice begin = new Slice(from);
                Slice end = new Slice(to);
                ReadOptions bounds =
                        new ReadOptions().setIterateLowerBound(begin).setIterateUpperBound(end)) {
            if (snapshot != null) {
                bounds.setSnapshot(snapshot);
            }
            try (RocksIterator rows = db.newIterator(bounds)) {
                rows.seekToLast();
                rows.status();
                return rows.isValid() ? new Found(rows.key(), rows.value()) : null;
            }
        } catch (RocksDBException e) {
            throw new StoreException("cannot read the last row of a range from the store: " + e.getMessage(), e);
        }
    }

    @Override
    public void write(List<Change> changes) {
        stopCounters();
        try (WriteBatch batch = WriteBatches.of(ChangeOrder.sorted(changes))) {
            layout.prepare(db, changes);
            db.write(writeOptions, batch);
            if (!hasGarbage && batch.hasDelete()) {
                hasGarbage = true;
            }
        } catch (IOException | RocksDBException e) {
            throw new StoreException("cannot write to the store: " + e.getMessage(), e);
        }
    }

    @Override
    public StoreReader snapshot() {
        return new RocksSnapshot();
    }

    @Override
    public void checkpoint(Path folder) {
        try (Checkpoint checkpoint = Checkpoint.create(db)) {
            layout.adapt(db);
            blobs.adapt();
            checkpoint.createCheckpoint(folder.toString());
            NewTables.merge(db);
        } catch (RocksDBException e) {
            throw new StoreException("cannot write a checkpoint to " + folder + ": " + e.getMessage(), e);
        }
    }

    @Override
    public byte @Nullable [] read(Path checkpoint, byte[] key) {
        try (Options few = new Options().setMaxOpenFiles(FILES_OF_A_CHECKPOINT);
                RocksDB written = RocksDB.openReadOnly(few, checkpoint.toString())) {
            return written.get(key);
        } catch (RocksDBException e) {
            throw new StoreException("cannot read the checkpoint in " + checkpoint + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void compact(LongSupplier room) {
        if (!hasGarbage) {
            return;
        }
        hasGarbage = false; // must be first: a write may remove more rows meanwhile
        boolean isComplete = false;
        try {
            isComplete = new Compaction(db, blobs, room).run();
        } catch (RocksDBException e) {
            throw new StoreException("cannot compact the store: " + e.getMessage(), e);
        } finally {
            if (!isComplete) {
                hasGarbage = true;
            }
        }
    }

    @Override
    public void allowCompactions(boolean isAllowed) {
        try {
            Compaction.allow(db, isAllowed);
        } catch (RocksDBException e) {
            throw new StoreException("cannot stop or start the compactions of the store: " + e.getMessage(), e);
        }
    }

    @Override
    public StoreStatistics statistics() {
        try {
            Map<String, String> stalls = db.getMapProperty("rocksdb.cf-write-stall-stats");
            return new StoreStatistics(
                    db.getLongProperty("rocksdb.total-sst-files-size")
                            + db.getLongProperty("rocksdb.total-blob-file-size"),
                    db.getLongProperty("rocksdb.size-all-mem-tables") + db.getLongProperty("rocksdb.block-cache-usage"),
                    db.getLongProperty("rocksdb.estimate-pending-compaction-bytes"),
                    Long.parseLong(stalls.get("total-delays")) + Long.parseLong(stalls.get("total-stops")));
        } catch (RocksDBException e) {
            throw new StoreException("cannot read the statistics of the store: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        db.close();
        readOptions.close();
        someOptions.close();
        someUncached.close();
        writeOptions.close();
        options.close();
    }

    private final class RocksSnapshot implements StoreReader {
        private final Snapshot snapshot = db.getSnapshot();
        private final ReadOptions at = new ReadOptions().setSnapshot(snapshot);

        @Override
        public byte @Nullable [] get(byte[] key) {
            return RocksStore.this.get(at, key);
        }

        @Override
        public RowIterator scan(byte[] from, byte[] to) {
            return new RocksRowIterator(db, snapshot, from, to);
        }

        @Override
        public @Nullable Found last(byte[] from, byte[] to) {
            return RocksStore.this.last(snapshot, from, to);
        }

        @Override
        public void close() {
            at.close();
            db.releaseSnapshot(snapshot);
            snapshot.close();
        }
    }

    private static final class RocksRowIterator implements RowIterator {
        private final Slice end;
        private final ReadOptions bounds;
        private final RocksIterator rows;
        private boolean started;

        RocksRowIterator(RocksDB db, @Nullable Snapshot snapshot, byte[] from, byte[] to) {
            end = new Slice(to);
            bounds = new ReadOptions().setIterateUpperBound(end);
            if (snapshot != null) {
                // A scan of a snapshot must not evict blocks that commands use.
                bounds.setSnapshot(snapshot).setFillCache(false);
            }
            rows = db.newIterator(bounds);
            rows.seek(from);
        }

        @Override
        public boolean next() {
            if (started) {
                rows.next();
            }
            started = true;
            if (rows.isValid()) {
                return true;
            }
            try {
                rows.status();
            } catch (RocksDBException e) {
                throw new StoreException("cannot scan the store: " + e.getMessage(), e);
            }
            return false;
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
            bounds.close();
            end.close();
        }
    }
}
