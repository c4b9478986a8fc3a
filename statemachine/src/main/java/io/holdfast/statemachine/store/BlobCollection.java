// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Decides whether compactions move the live values out of the oldest blob files. RocksDB would do so in each one, even
 * without garbage, so a few small writes would rewrite a quarter of all large values. Checkpoints keep the old files,
 * so the copies need free space. RocksDB deletes a file without live values either way. Safe for any thread.
 */
final class BlobCollection {
    /** Share of removed values in all blob files above which compactions move values. */
    private static final double MOST_GARBAGE = 0.25;

    /** Largest share of the files whose values one compaction then moves. This is RocksDB's default. */
    private static final double OLDEST_FILES = 0.25;

    /** Share of garbage in those files from which RocksDB starts one compaction after the other. */
    private static final double FORCING_GARBAGE = 0.5;

    /** Value of that share with which it starts none. */
    private static final double NEVER_FORCED = 1;

    private final RocksDB db;
    private final Path folder;
    private final LongSupplier room;

    /** Setting that RocksDB uses. It is null after a failed change, which RocksDB may still have applied. */
    private @Nullable Setting setting = new Setting(0, NEVER_FORCED);

    private boolean isOverridden;

    private record Setting(double moved, double forcingGarbage) {}

    /**
     * @param db a database with the {@link RocksOptions}, which move no values
     * @param room returns the bytes that may still be written to the disk of the folder
     */
    BlobCollection(RocksDB db, Path folder, LongSupplier room) {
        this.db = db;
        this.folder = folder;
        this.room = room;
    }

    /** Adapts the collection to the room, and to the garbage that compactions have found so far. */
    synchronized void adapt() throws RocksDBException {
        if (isOverridden) {
            return;
        }
        if (!hasGarbageAbove(MOST_GARBAGE)) {
            set(new Setting(0, NEVER_FORCED));
            return;
        }
        long usable = room.getAsLong() / 2; // clients and other compactions write too
        if (usable >= fileBytes() - garbageBytes()) { // forced compactions may move all values before the next call
            set(new Setting(OLDEST_FILES, FORCING_GARBAGE));
        } else {
            set(new Setting(Math.min(OLDEST_FILES, oldestWithin(usable)), NEVER_FORCED));
        }
    }

    /** Sets the share of the files whose values compactions move, until {@link #resume}. */
    synchronized void override(double share) throws RocksDBException {
        isOverridden = true;
        set(new Setting(share, NEVER_FORCED));
    }

    synchronized void resume() throws RocksDBException {
        isOverridden = false;
        adapt();
    }

    private void set(Setting next) throws RocksDBException {
        if (!next.equals(setting)) {
            setting = null;
            db.setOptions(MutableColumnFamilyOptions.builder()
                    .setBlobGarbageCollectionAgeCutoff(next.moved())
                    .setBlobGarbageCollectionForceThreshold(next.forcingGarbage())
                    .build());
            setting = next;
        }
    }

    /** Returns the share of the files that selects the oldest ones, with at most that many bytes together. */
    double oldestWithin(long bytes) {
        File[] blobs = Objects.requireNonNullElse(
                folder.toFile().listFiles((parent, name) -> name.endsWith(".blob")), new File[0]);
        Arrays.sort(
                blobs,
                Comparator.comparingInt((File blob) -> blob.getName().length()).thenComparing(File::getName));
        long left = bytes;
        int fitting = 0;
        while (fitting < blobs.length && blobs[fitting].length() <= left) {
            left -= blobs[fitting++].length();
        }
        return fitting == 0 ? 0 : Math.min(1, (fitting + 0.5) / blobs.length); // RocksDB rounds down
    }

    boolean hasGarbageAbove(double share) throws RocksDBException {
        return garbageBytes() > share * fileBytes();
    }

    private long garbageBytes() throws RocksDBException {
        return db.getLongProperty("rocksdb.live-blob-file-garbage-size");
    }

    private long fileBytes() throws RocksDBException {
        return db.getLongProperty("rocksdb.live-blob-file-size");
    }
}
