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
    /** Its cache may have the filters of about 350,000 rows, and 84 KB of indexes. */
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
    void longKeys_partitionTheIndexBeforeTheFilter_andKeepTheirRows() throws IOException, RocksDBException {
        try (Store store = RocksStore.open(folder.resolve("store"), SMALL)) {
            addBlocks(store, 0, 400); // without shared beginnings, this index would already be too large
            assertThat(indexPartitionsOfNextTable(store)).isZero();
            addBlocks(store, 400, 1_000);
            assertThat(indexPartitionsOfNextTable(store)).isOne();
            assertThat(filterOfNextTable(store)).containsExactly(WHOLE);

            for (int row = 0; row < 1_000; row++) {
                assertThat(store.get(longKey(row))).startsWith(key(row));
            }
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
        String table = Files.readString(nextTable(store), ISO_8859_1);
        return Stream.of(WHOLE, PARTITIONED).filter(table::contains).toList();
    }

    private long indexPartitionsOfNextTable(Store store) throws IOException, RocksDBException {
        try (Options options = new Options();
                SstFileReader table = new SstFileReader(options)) {
            table.open(nextTable(store).toString());
            return table.getTableProperties().getIndexPartitions();
        }
    }

    /** Writes a table with one row, and finds it as the newest of the tiny ones. */
    private Path nextTable(Store store) throws IOException {
        try (Stream<Path> files = Files.list(addAndCheckpoint(store, 1))) {
            return files.filter(file -> file.toString().endsWith(".sst"))
                    .max(Comparator.comparing((Path file) -> file.toFile().length() < 4_096)
                            .thenComparing(Path::toString))
                    .orElseThrow();
        }
    }

    /** Adds rows that each fill a block, and so have an entry in the index. */
    private void addBlocks(Store store, int from, int to) {
        store.write(IntStream.range(from, to)
                .mapToObj(row -> new Store.Change(longKey(row), Arrays.copyOf(key(row), 4_096)))
                .toList());
        store.checkpoint(folder.resolve("blocks-" + to));
    }

    private static byte[] longKey(int row) {
        return Key.of((byte) 2, "%01000d".formatted(row)).bytes();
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
