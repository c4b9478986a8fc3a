// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.util.ArrayList;
import java.util.List;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;

/**
 * Merges small new tables of RocksDB with each other. Each checkpoint adds one. RocksDB would merge them into the next
 * level, and rewrite all of it for few changes.
 */
final class NewTables {
    /** Number of new tables from which RocksDB merges them into the next level. More would slow down reads. */
    static final int MOST = 8;

    /** Number of new tables that indicates a long compaction. RocksDB would otherwise have merged them. */
    private static final int BACKLOG = 2 * MOST;

    /** Ratio of a large next level to the new tables below which they are left to RocksDB. */
    private static final int LEAST_RATIO = 3;

    /** Bytes that one merge may read. The caller waits for it. */
    private static final long MOST_BYTES = 8L << 20;

    /** Bytes up to which merges are cheap. Above, each merge rewrites the same few small tables. */
    private static final long CHEAP_BYTES = 3 * MOST_BYTES;

    private NewTables() {}

    /**
     * Merges the newest tables, if RocksDB would merge all of them after the next one. Tables of a running compaction
     * do not count: a long one would otherwise leave enough new tables for the next, and so on for ever.
     */
    static void merge(RocksDB db) throws RocksDBException {
        int tables = Integer.parseInt(db.getProperty("rocksdb.num-files-at-level0"));
        if (tables < MOST - 1) {
            return;
        }
        List<LevelMetaData> levels = db.getColumnFamilyMetaData().levels();
        List<SstFileMetaData> waiting = levels.get(0).files().stream()
                .takeWhile(table -> !table.beingCompacted())
                .toList();
        long next = levels.stream()
                .skip(1)
                .mapToLong(LevelMetaData::size)
                .filter(bytes -> bytes > 0)
                .findFirst()
                .orElse(0);
        // Only a merge into the next level frees the blobs of replaced rows.
        long delayed = waiting.stream().mapToLong(SstFileMetaData::size).sum()
                + db.getLongProperty("rocksdb.live-blob-file-size");
        boolean mayDelay = delayed <= mostDelayed(next);
        if (waiting.size() < MOST - 1 || (!mayDelay && tables < BACKLOG)) {
            return;
        }
        // If the next compaction is due, enough tables must remain to cause it.
        List<String> files = newest(mayDelay ? waiting : waiting.subList(0, waiting.size() - (MOST - 1)));
        if (files.size() < 2) {
            return;
        }
        try (CompactionOptions options = new CompactionOptions().setCompression(CompressionType.LZ4_COMPRESSION)) {
            db.compactFiles(options, files, 0, -1, null);
        } catch (RocksDBException e) {
            // Either RocksDB merges these tables itself, or it reports a failure of the disk at the next write.
        }
    }

    /** Returns how many bytes may wait above a level with that many bytes. */
    static long mostDelayed(long level) {
        return Math.max(level / LEAST_RATIO, Math.min(level, CHEAP_BYTES));
    }

    /** Returns the newest two tables, and each further one that is no larger than the newer ones together. */
    private static List<String> newest(List<SstFileMetaData> newestFirst) {
        List<String> files = new ArrayList<>();
        long bytes = 0;
        for (SstFileMetaData table : newestFirst) {
            if ((files.size() >= 2 && table.size() > bytes) || bytes + table.size() > MOST_BYTES) {
                break;
            }
            files.add(table.fileName());
            bytes += table.size();
        }
        return files;
    }
}
