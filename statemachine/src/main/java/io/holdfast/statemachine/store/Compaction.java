// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Drops removed rows from the files of a store on a disk that is nearly full. Checkpoints keep the files that it
 * replaces, so each step needs new space, and runs only if that space is free.
 *
 * @param room returns the bytes that may be written; 0 ends the compaction after the current step
 */
record Compaction(RocksDB db, BlobCollection collection, LongSupplier room) {
    /** Estimate of the most that one range writes: the newest tables, and those below them. */
    private static final long RANGE_BYTES = 256L << 20;

    /** Share of removed values in the blob files from which the other values are moved to new files. */
    private static final double BLOB_GARBAGE = 0.1;

    /** Implements {@link Store#allowCompactions}. Without automatic compactions, RocksDB delays no write for them. */
    static void allow(RocksDB db, boolean isAllowed) throws RocksDBException {
        MutableColumnFamilyOptions automatic = MutableColumnFamilyOptions.builder()
                .setDisableAutoCompactions(!isAllowed)
                .build();
        if (isAllowed) {
            db.setOptions(automatic);
            return;
        }
        db.abortAllCompactions(); // first, because a change of the options waits for the disk
        try {
            db.setOptions(automatic);
        } finally {
            db.resumeAllCompactions();
        }
    }

    /** Returns whether the compaction is complete. Otherwise a later one continues it. */
    boolean run() throws RocksDBException {
        try {
            collection.override(0); // a small table can refer to any amount of values
            return compactRanges() && compactBlobs();
        } catch (RocksDBException e) {
            if (e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete) {
                return false; // aborted
            }
            throw e;
        } finally {
            collection.resume();
        }
    }

    /** Compacts the range of each table. RocksDB skips ranges without changes, and drops blob files without values. */
    private boolean compactRanges() throws RocksDBException {
        List<byte @Nullable []> ends = new ArrayList<>();
        db.getLiveFilesMetaData().stream()
                .map(LiveFileMetaData::largestKey)
                .sorted(Arrays::compareUnsigned)
                .forEach(ends::add);
        ends.add(null);
        byte[] from = null;
        long kept = room.getAsLong() / 2; // a disk that is no longer low should stay so
        for (byte[] to : ends) {
            if (room.getAsLong() <= Math.max(kept, Math.min(RANGE_BYTES, tableBytes()))) {
                return false;
            }
            try (CompactRangeOptions usual = new CompactRangeOptions()) {
                db.compactRange(db.getDefaultColumnFamily(), from, to, usual);
            }
            from = to;
        }
        return true;
    }

    /** Moves the values of as many old blob files as half of the room holds. This rewrites all tables. */
    private boolean compactBlobs() throws RocksDBException {
        if (!collection.hasGarbageAbove(BLOB_GARBAGE)) {
            return true;
        }
        double share = collection.oldestWithin(room.getAsLong() / 2 - tableBytes());
        if (share > 0) {
            collection.override(share);
            try (CompactRangeOptions all = new CompactRangeOptions()) {
                all.setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
                db.compactRange(db.getDefaultColumnFamily(), null, null, all);
            }
        }
        return !collection.hasGarbageAbove(BLOB_GARBAGE);
    }

    private long tableBytes() throws RocksDBException {
        return db.getLongProperty("rocksdb.live-sst-files-size");
    }
}
