// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class TableFiltersTest {
    /** Two thirds of its cache hold the filters of about 350,000 rows. */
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
    void optionThatRocksDbRefuses_isNoFailure() throws RocksDBException {
        RocksStore.open(folder).close();
        try (RocksDB db = RocksDB.open(folder.toString())) {
            assertThat(TableFilters.trySet(db, "unknown=true")).isFalse();
        }
    }

    /** Finds the filter by the name of its block. The table has one row, so it is the newest of the tiny ones. */
    private List<String> filterOfNextTable(Store store) throws IOException {
        try (Stream<Path> files = Files.list(addAndCheckpoint(store, 1))) {
            Path newest = files.filter(file -> file.toString().endsWith(".sst"))
                    .max(Comparator.comparing((Path file) -> file.toFile().length() < 4_096)
                            .thenComparing(Path::toString))
                    .orElseThrow();
            String table = Files.readString(newest, ISO_8859_1);
            return Stream.of(WHOLE, PARTITIONED).filter(table::contains).toList();
        }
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
