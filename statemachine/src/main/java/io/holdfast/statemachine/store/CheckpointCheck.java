// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import io.holdfast.statemachine.rows.MetaRow;
import java.nio.file.Path;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Checks the files of a checkpoint. RocksDB itself finds a changed byte only when a command reads its block. */
public final class CheckpointCheck {
    private static final int OPEN_FILES = 16;

    static {
        RocksLibrary.load();
    }

    private CheckpointCheck() {}

    /**
     * Reads all files of a checkpoint, and returns its meta row. Changes no file.
     *
     * @throws StoreException if a file is missing or does not match its checksums
     */
    public static MetaRow read(Path checkpoint) {
        try (Options few = new Options().setMaxOpenFiles(OPEN_FILES);
                RocksDB db = RocksDB.openReadOnly(few, checkpoint.toString())) {
            db.verifyChecksum();
            if (db.getLongProperty("rocksdb.num-blob-files") > 0) {
                readAllRows(db); // the call above skips blob files
            }
            byte[] row = db.get(Tables.META.key().bytes());
            return row == null ? MetaRow.getDefaultInstance() : Tables.META.parse(row);
        } catch (RocksDBException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        }
    }

    private static void readAllRows(RocksDB db) throws RocksDBException {
        try (ReadOptions once = new ReadOptions().setFillCache(false);
                RocksIterator rows = db.newIterator(once)) {
            rows.seekToFirst();
            while (rows.isValid()) {
                rows.next();
            }
            rows.status();
        }
    }
}
