// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class BlobCollectionTest {
    private static final int VALUES_PER_FILE = 10;
    private static final int VALUES = 2 * NewTables.MOST * VALUES_PER_FILE;
    private static final int VALUE_BYTES = 20_000;
    private static final long FILE_BYTES = (long) VALUES_PER_FILE * VALUE_BYTES;

    @TempDir
    private Path folder;

    private final Random random = new Random(5);
    private final MemoryStore model = new MemoryStore();
    private Store store;
    private int checkpoints;
    private long room = Long.MAX_VALUE;

    @BeforeEach
    void fill() throws IOException {
        store = RocksStore.open(folder.resolve("store"), StoreMemory.DEFAULT, () -> room);
        for (int row = 0; row < VALUES; row++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value);
            write(row, value);
            if (row % VALUES_PER_FILE == VALUES_PER_FILE - 1) {
                checkpoint();
            }
        }
        causeCompaction();
    }

    @AfterEach
    void compareAndClose() {
        try (Store closed = store) {
            assertThat(StateDigest.of(closed)).isEqualTo(StateDigest.of(model));
        }
    }

    @Test
    void littleGarbage_movesNoValues() throws IOException {
        List<Path> before = files(".blob");

        remove(row -> row % VALUES_PER_FILE < 2);
        causeCompaction();
        causeCompaction();

        assertThat(files(".blob")).hasSize(VALUES / VALUES_PER_FILE).isEqualTo(before);
    }

    @Test
    void fileWithoutValues_isDeleted() throws IOException {
        List<Path> before = files(".blob");

        remove(row -> row / VALUES_PER_FILE == 5);
        checkpointUntilDeleted(List.of(before.get(5)));

        assertThat(files(".blob")).hasSize(before.size() - 1).isSubsetOf(before);
    }

    @Test
    void muchGarbage_isCollected_evenInTheNewestFiles_andThenValuesStay() throws IOException {
        store.compact(() -> 0); // a compaction for a full disk must not leave the collection off
        remove(row -> row >= VALUES / 2 && row % VALUES_PER_FILE != 0);
        long liveBytes = (VALUES / 2 + VALUES / 2 / VALUES_PER_FILE) * (long) VALUE_BYTES;

        for (int i = 0; i < 8; i++) {
            causeCompaction();
        }
        List<Path> collected = files(".blob");
        causeCompaction();

        assertThat(collected.stream().mapToLong(file -> file.toFile().length()).sum())
                .isBetween(liveBytes, liveBytes * 4 / 3);
        assertThat(files(".blob")).hasSizeGreaterThanOrEqualTo(4).isEqualTo(collected); // a quarter is a whole file
    }

    @Test
    void withoutRoomForAFile_noValueMoves_untilThereIsRoom() throws IOException {
        List<Path> before = files(".blob");
        room = FILE_BYTES;

        remove(row -> row % VALUES_PER_FILE != 0);
        causeCompaction();
        store.compact(() -> 0);
        causeCompaction();
        causeCompaction();
        assertThat(files(".blob")).isEqualTo(before);

        room = Long.MAX_VALUE;
        checkpointUntilDeleted(before.subList(0, before.size() / 2));
    }

    @Test
    void withLittleRoom_aCompactionMovesTheFilesThatFit_andStartsNoFurtherOne() throws IOException, RocksDBException {
        remove(row -> row % VALUES_PER_FILE < 6);
        Path copy = folder.resolve("copy");
        store.checkpoint(copy);
        List<Path> before = files(copy, ".blob");

        try (RocksOptions options = new RocksOptions(StoreMemory.DEFAULT);
                RocksDB db = RocksDB.open(options.get(), copy.toString());
                CompactRangeOptions all = new CompactRangeOptions()) {
            db.compactRange(); // finds the garbage
            new BlobCollection(db, copy, () -> 5 * FILE_BYTES).adapt(); // half of the room holds two files
            all.setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
            db.compactRange(db.getDefaultColumnFamily(), null, null, all);
            assertThat(db.getLongProperty("rocksdb.compaction-pending")).isZero();
        }

        assertThat(before).filteredOn(Files::notExists).isEqualTo(before.subList(0, 2));
    }

    @Test
    void overriddenShare_outlastsACheckpoint_untilItIsResumed() throws RocksDBException {
        try (RocksOptions options = new RocksOptions(StoreMemory.DEFAULT);
                RocksDB db = RocksDB.open(options.get(), folder.resolve("other").toString())) {
            BlobCollection collection = new BlobCollection(db, folder.resolve("other"), () -> room);
            assertThat(movedShare(db)).isZero();

            collection.override(1);
            collection.adapt();
            assertThat(movedShare(db)).isOne();

            collection.resume();
            assertThat(movedShare(db)).isZero();
        }
    }

    private static double movedShare(RocksDB db) throws RocksDBException {
        return db.getOptions(db.getDefaultColumnFamily()).blobGarbageCollectionAgeCutoff();
    }

    private void remove(IntPredicate rows) {
        for (int row = 0; row < VALUES; row++) {
            if (rows.test(row)) {
                write(row, null);
            }
        }
    }

    /** Adds small tables until RocksDB has merged all earlier tables. */
    private void causeCompaction() throws IOException {
        checkpointUntilDeleted(files(".sst"));
    }

    private void checkpointUntilDeleted(List<Path> earlier) {
        await().atMost(Duration.ofMinutes(1))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> {
                    checkpoint();
                    return earlier.stream().noneMatch(Files::exists);
                });
    }

    private void write(int row, byte @Nullable [] value) {
        List<Store.Change> change =
                List.of(new Store.Change(Key.of((byte) 1, row).bytes(), value));
        store.write(change);
        model.write(change);
    }

    /** Writes a table that overlaps all others, as the position of an entry does. RocksDB would otherwise keep them. */
    private void checkpoint() {
        List<Store.Change> bounds =
                List.of(new Store.Change(new byte[] {0}, new byte[1]), new Store.Change(new byte[] {2}, new byte[1]));
        store.write(bounds);
        model.write(bounds);
        store.checkpoint(folder.resolve("checkpoint-" + checkpoints++));
    }

    private List<Path> files(String suffix) throws IOException {
        return files(folder.resolve("store"), suffix);
    }

    private static List<Path> files(Path database, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(database)) {
            return files.filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        }
    }
}
