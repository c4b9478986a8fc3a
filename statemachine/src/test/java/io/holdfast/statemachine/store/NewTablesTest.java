// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.CompactionJobInfo;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class NewTablesTest {
    private static final int ROWS = 20_000;
    /** RocksDB itself merges smaller tables with each other. */
    private static final int FEW_ROWS = 180;

    private static final long LARGE_TABLE_BYTES = ROWS * 50;

    @TempDir
    private Path folder;

    private final Random random = new Random(1);
    private final MemoryStore model = new MemoryStore();
    private int checkpoints;

    @Test
    void smallTables_areMergedWithEachOther_untilTheyAreAsLargeAsTheNextLevel() throws IOException {
        try (Store store = RocksStore.open(folder.resolve("store"))) {
            Path large = fill(store);

            changeAndCheckpoint(store, ROWS / 2, 100); // more than a third of the level
            for (int i = 0; i < 3 * NewTables.MOST; i++) {
                changeAndCheckpoint(store, FEW_ROWS, 100);
                assertThat(tables()).hasSizeLessThan(1 + NewTables.MOST).contains(large);
            }
            assertThat(StateDigest.of(store)).isEqualTo(StateDigest.of(model));

            for (int i = 0; i < NewTables.MOST; i++) {
                changeAndCheckpoint(store, ROWS, 100);
            }
            await().until(() -> !Files.exists(large));
            assertThat(StateDigest.of(store)).isEqualTo(StateDigest.of(model));
        }
    }

    @Test
    void delayedBytes_fallToAThirdOfALargeLevel() {
        assertThat(Stream.of(0L, 10L, 48L, 96L).map(mebibytes -> NewTables.mostDelayed(mebibytes << 20) >> 20))
                .containsExactly(0L, 10L, 24L, 32L);
    }

    @Test
    void tablesWithLargeValues_reachTheNextLevel() throws IOException {
        try (Store store = RocksStore.open(folder.resolve("store"))) {
            Path large = fill(store);

            for (int i = 0; i < NewTables.MOST; i++) {
                store.write(changeModel(4, 100_000));
                changeAndCheckpoint(store, FEW_ROWS, 100);
            }

            await().until(() -> !Files.exists(large));
        }
    }

    @Test
    void longCompaction_leavesTooFewTablesForAnother() throws Exception {
        Path files = folder.resolve("store");
        try (Store store = RocksStore.open(files)) {
            fill(store);
        }
        try (PausedCompactions compactions = new PausedCompactions();
                Options options = new Options()
                        .setLevel0FileNumCompactionTrigger(NewTables.MOST)
                        .setLevel0SlowdownWritesTrigger(100)
                        .setListeners(List.of(compactions));
                RocksDB db = RocksDB.open(options, files.toString())) {
            try {
                for (int i = 0; i < NewTables.MOST; i++) {
                    changeAndFlush(db, ROWS / 10);
                }
                await().until(compactions.begun::isDone);

                for (int i = 0; i < 3 * NewTables.MOST; i++) {
                    changeAndFlush(db, FEW_ROWS);
                    NewTables.merge(db);
                    assertThat(newTables(db)).isLessThan(2 * NewTables.MOST);
                }
            } finally {
                compactions.resumed.complete(true);
            }
            await().until(() -> newTables(db) < NewTables.MOST);
        }
        try (Store store = RocksStore.open(files)) {
            assertThat(StateDigest.of(store)).isEqualTo(StateDigest.of(model));
        }
    }

    private static final class PausedCompactions extends AbstractEventListener {
        final CompletableFuture<Boolean> begun = new CompletableFuture<>();
        final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

        PausedCompactions() {
            super(EnabledEventCallback.ON_COMPACTION_BEGIN);
        }

        @Override
        public void onCompactionBegin(RocksDB db, CompactionJobInfo job) {
            if (job.outputLevel() > 0) {
                begun.complete(true);
                resumed.join();
            }
        }
    }

    private static int newTables(RocksDB db) throws RocksDBException {
        return Integer.parseInt(db.getProperty("rocksdb.num-files-at-level0"));
    }

    private void changeAndFlush(RocksDB db, int rows) throws RocksDBException {
        for (Store.Change change : changeModel(rows, 100)) {
            if (change.value() == null) {
                db.delete(change.key());
            } else {
                db.put(change.key(), change.value());
            }
        }
        try (FlushOptions waiting = new FlushOptions()) {
            db.flush(waiting);
        }
    }

    /** Returns the one table into which RocksDB has merged all rows. */
    private Path fill(Store store) throws IOException {
        for (int i = 0; i < NewTables.MOST; i++) {
            changeAndCheckpoint(store, ROWS / 2, 100);
        }
        await().until(() -> tables().size() == 1);
        Path table = tables().get(0);
        assertThat(Files.size(table)).isGreaterThan(LARGE_TABLE_BYTES);
        return table;
    }

    private void changeAndCheckpoint(Store store, int rows, int bytes) {
        store.write(changeModel(rows, bytes));
        store.checkpoint(folder.resolve("checkpoint-" + checkpoints++));
    }

    private List<Store.Change> changeModel(int rows, int bytes) {
        List<Store.Change> changes = new ArrayList<>();
        for (int i = 0; i < rows; i++) {
            byte[] value = new byte[bytes];
            random.nextBytes(value);
            changes.add(
                    new Store.Change(Tables.WAITERS.key(1, random.nextInt(ROWS)).bytes(), i % 8 == 7 ? null : value));
        }
        model.write(changes);
        return changes;
    }

    private List<Path> tables() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("store"))) {
            return files.filter(file -> file.toString().endsWith(".sst")).toList();
        }
    }
}
