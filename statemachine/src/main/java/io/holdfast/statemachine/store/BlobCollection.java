// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Decides whether compactions move the live values out of the oldest blob files. RocksDB would do so in each one, even
 * without garbage, so a few small writes would rewrite a quarter of all large values. RocksDB deletes a file without
 * live values either way. Safe for any thread.
 */
final class BlobCollection {
    /** Share of removed values in all blob files above which compactions move values. */
    private static final double MOST_GARBAGE = 0.25;

    /** Share of the files whose values one compaction then moves. This is RocksDB's default. */
    private static final double OLDEST_FILES = 0.25;

    private final RocksDB db;

    /** Share that RocksDB uses. It is NaN after a failed change, which RocksDB may still have applied. */
    private double moved;

    private boolean isOverridden;

    /** @param db a database with the {@link RocksOptions}, which move no values */
    BlobCollection(RocksDB db) {
        this.db = db;
    }

    /** Turns the collection on or off. It counts only the garbage that compactions have found so far. */
    synchronized void adapt() throws RocksDBException {
        if (!isOverridden) {
            moveOldest(hasGarbageAbove(MOST_GARBAGE) ? OLDEST_FILES : 0);
        }
    }

    /** Sets the share of the files whose values compactions move, until {@link #resume}. */
    synchronized void override(double share) throws RocksDBException {
        isOverridden = true;
        moveOldest(share);
    }

    synchronized void resume() throws RocksDBException {
        isOverridden = false;
        adapt();
    }

    private void moveOldest(double share) throws RocksDBException {
        if (share != moved) {
            moved = Double.NaN;
            db.setOptions(MutableColumnFamilyOptions.builder()
                    .setBlobGarbageCollectionAgeCutoff(share)
                    .build());
            moved = share;
        }
    }

    boolean hasGarbageAbove(double share) throws RocksDBException {
        return db.getLongProperty("rocksdb.live-blob-file-garbage-size")
                > share * db.getLongProperty("rocksdb.live-blob-file-size");
    }
}
