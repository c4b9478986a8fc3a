// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

class TableLayoutTest {
    /** Memory for the whole filters of about 350,000 rows, and for 84 KB of whole indexes. */
    private static final StoreMemory SMALL = new StoreMemory(1);

    private static final String WHOLE = "fullfilter.";
    private static final String PARTITIONED = "partitionedfilter.";

    @TempDir
    private Path folder;

    private int rows;

    @Test
    void growingState_changesToPartitions_andKeepsItsRowsAndItsCache() throws IOException {
        try (Store store = RocksStore.open(folder.resolve("store"), SMALL)) {
            assertThat(filterOfNextTable(store)).containsExactly(WHOLE);
            addAndCheckpoint(store, 300_000);
            assertThat(filterOfNextTable(store)).containsExactly(WHOLE);
            addAndCheckpoint(store, 100_000);
            assertThat(filterOfNextTable(store)).containsExactly(PARTITIONED);

            for (int row = 0; row < rows; row += 97) {
                assertThat(store.get(key(row))).isEqualTo(key(row));
            }
            assertThat(store.statistics().memoryBytes()).isLessThan(SMALL.nativeBytes());
        }
    }

    @Test
    void reopenedStore_choosesByItsOwnMemory() throws IOException {
        try (Store store = RocksStore.open(folder.resolve("store"))) {
            addAndCheckpoint(store, 400_000);
        }
        try (Store store = RocksStore.open(folder.resolve("store"), SMALL)) {
            assertThat(filterOfNextTable(store)).containsExactly(PARTITIONED);
        }
        try (Store store = RocksStore.open(folder.resolve("store"))) {
            assertThat(filterOfNextTable(store)).containsExactly(WHOLE);
        }
    }

    @Test
    void largeIndexes_getPartitionsBeforeTheFilters_untilTheirRowsAreRemoved() throws IOException, RocksDBException {
        try (Store store = RocksStore.open(folder.resolve("store"), SMALL)) {
            addBlocks(store, 0, 1_000); // without shared beginnings, this index would already be too large
            assertThat(indexPartitionsOfNextTable(store)).isZero();
            addBlocks(store, 1_000, 3_000);
            assertThat(indexPartitionsOfNextTable(store)).isOne();
            assertThat(filterOfNextTable(store)).containsExactly(WHOLE);

            addBlocks(store, 3_000, 4_000);
            for (int row = 0; row < 4_000; row++) {
                assertThat(store.get(longestKey(row))).startsWith(key(row));
            }

            store.write(IntStream.range(0, 4_000)
                    .mapToObj(row -> new Store.Change(longestKey(row), null))
                    .toList());
            store.compact(() -> Long.MAX_VALUE);
            assertThat(indexPartitionsOfNextTable(store)).isZero();
        }
    }

    @Test
    void longKey_getsAPartitionedIndexWithoutACheckpoint() throws IOException, RocksDBException {
        Path live = folder.resolve("store");
        try (Store store = RocksStore.open(live)) {
            assertThat(indexPartitionsOfNextTable(store)).isZero();
            store.write(List.of(new Store.Change(Arrays.copyOf(key(0), TableLayout.MOST_KEY_BYTES + 1), key(0))));
            store.compact(() -> Long.MAX_VALUE);

            assertThat(indexPartitions(newestTable(live))).isOne();
            assertThat(indexPartitionsOfNextTable(store)).isOne();
        }
    }

    @Test
    void optionThatRocksDbRefuses_isNoFailure() throws RocksDBException {
        RocksStore.open(folder).close();
        try (RocksDB db = RocksDB.open(folder.toString())) {
            assertThat(TableLayout.trySet(db, "unknown=true")).isFalse();
        }
    }

    /** Finds the filter by the name of its block. */
    private List<String> filterOfNextTable(Store store) throws IOException {
        String table = Files.readString(newestTable(addAndCheckpoint(store, 1)), ISO_8859_1);
        return Stream.of(WHOLE, PARTITIONED).filter(table::contains).toList();
    }

    private long indexPartitionsOfNextTable(Store store) throws IOException, RocksDBException {
        return indexPartitions(newestTable(addAndCheckpoint(store, 1)));
    }

    private static long indexPartitions(Path file) throws RocksDBException {
        try (Options options = new Options();
                SstFileReader table = new SstFileReader(options)) {
            table.open(file.toString());
            return table.getTableProperties().getIndexPartitions();
        }
    }

    /** Returns the newest of the tiny tables. A compaction may have written a newer large one. */
    private static Path newestTable(Path store) throws IOException {
        try (Stream<Path> files = Files.list(store)) {
            return files.filter(file -> file.toString().endsWith(".sst"))
                    .max(Comparator.comparing((Path file) -> file.toFile().length() < 4_096)
                            .thenComparing(Path::toString))
                    .orElseThrow();
        }
    }

    /** Adds rows that each fill a block, and so have an entry in the index. */
    private void addBlocks(Store store, int from, int to) {
        store.write(IntStream.range(from, to)
                .mapToObj(row -> new Store.Change(longestKey(row), Arrays.copyOf(key(row), 4_096)))
                .toList());
        store.checkpoint(folder.resolve("blocks-" + to));
    }

    private static byte[] longestKey(int row) {
        return Key.of((byte) 2, "0".repeat(TableLayout.MOST_KEY_BYTES - 5) + (1_000 + row))
                .bytes();
    }

    private Path addAndCheckpoint(Store store, int count) {
        store.write(IntStream.range(rows, rows + count)
                .mapToObj(row -> new Store.Change(key(row), key(row)))
                .toList());
        rows += count;
        Path checkpoint = folder.resolve("checkpoint-" + rows);
        store.checkpoint(checkpoint);
        return checkpoint;
    }

    private static byte[] key(int row) {
        return Key.of((byte) 1, row).bytes();
    }
}
