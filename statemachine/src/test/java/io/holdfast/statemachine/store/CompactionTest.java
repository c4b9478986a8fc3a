// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.FlushOptions;
import org.rocksdb.RateLimiter;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

class CompactionTest {
    private static final long SEED = 20261226;
    private static final int BYTES = 2 << 20;
    private static final long FAST = 10L << 30;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private static byte[] key(int row) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(row).array();
    }

    /** Fills three files with random rows, and removes all rows but every fourth. Returns the bytes of the files. */
    private long fillAndRemove(Store store, int rowBytes) {
        Random random = new Random(SEED);
        int rows = BYTES / rowBytes;
        for (int row = 0; row < 3 * rows; row++) {
            byte[] value = new byte[rowBytes];
            random.nextBytes(value);
            store.write(List.of(new Store.Change(key(row), value)));
            if (row % rows == rows - 1) {
                store.checkpoint(folder.resolve("checkpoint-" + row));
            }
        }
        store.compact(() -> Long.MAX_VALUE);
        for (int row = 0; row < 3 * rows; row++) {
            if (row % 4 != 0) {
                store.write(List.of(new Store.Change(key(row), null)));
            }
        }
        return store.statistics().fileBytes();
    }

    @ParameterizedTest
    @ValueSource(ints = {2 << 10, 32 << 10})
    void removedRows_leaveTheFiles_whenThereIsRoom_andOtherRowsStay(int rowBytes) {
        try (Store store = new BufferedStore(RocksStore.open(folder.resolve("store")))) {
            long full = fillAndRemove(store, rowBytes);
            StateDigest rows = StateDigest.of(store);
            assertThat(full).isGreaterThan(3L * BYTES);

            store.compact(() -> 0);
            assertThat(store.statistics().fileBytes()).isEqualTo(full);

            store.compact(() -> Long.MAX_VALUE);
            assertThat(store.statistics().fileBytes()).isLessThan(full / 3);
            assertThat(StateDigest.of(store)).isEqualTo(rows);
        }
    }

    @Test
    void compaction_ends_whenHalfOfItsRoomIsUsed() {
        try (Store store = new BufferedStore(RocksStore.open(folder.resolve("store")))) {
            long full = fillAndRemove(store, 2 << 10);
            AtomicLong room = new AtomicLong(2L << 30);

            store.compact(() -> room.getAndSet(1L << 30));
            assertThat(store.statistics().fileBytes()).isEqualTo(full);

            store.compact(room::get);
            assertThat(store.statistics().fileBytes()).isLessThan(full / 3);
        }
    }

    @Test
    void withoutAutomaticCompactions_writesAndRequestedOnesContinue() {
        try (Store store = new BufferedStore(RocksStore.open(folder.resolve("store")))) {
            store.allowCompactions(false);
            long full = fillAndRemove(store, 2 << 10);

            store.compact(() -> Long.MAX_VALUE);

            assertThat(store.statistics().fileBytes()).isLessThan(full / 3);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void abort_deletesTheIncompleteFiles_andALaterCompactionCompletes(boolean isAutomatic) throws Exception {
        RocksLibrary.load();
        writeOverlappingTables();
        try (RocksOptions options = new RocksOptions(StoreMemory.DEFAULT);
                RateLimiter limiter = new RateLimiter(BYTES); // the compaction needs 16 s
                RocksDB db = RocksDB.open(
                        options.get().setRateLimiter(limiter).setDisableAutoCompactions(true), folder.toString())) {
            List<String> before = tables();
            assertThat(before).hasSize(NewTables.MOST);
            Compaction requested = new Compaction(db, new BlobCollection(db, folder, () -> 0), () -> Long.MAX_VALUE);

            FutureTask<Boolean> task = new FutureTask<>(requested::run);
            if (isAutomatic) {
                Compaction.allow(db, true);
            } else {
                new Thread(task).start();
            }
            await().atMost(PATIENCE).until(() -> tables().size() > before.size());
            Compaction.allow(db, false);

            assertThat(tables()).isEqualTo(before);
            if (!isAutomatic) {
                assertThat(task.get()).as("complete").isFalse();
            }
            limiter.setBytesPerSecond(FAST);
            Compaction.allow(db, true);
            await().atMost(PATIENCE).until(() -> Collections.disjoint(tables(), before));
        }
    }

    private void writeOverlappingTables() throws RocksDBException {
        Random random = new Random(SEED);
        byte[] value = new byte[1 << 10];
        try (RocksOptions options = new RocksOptions(StoreMemory.DEFAULT);
                RocksDB db = RocksDB.open(options.get().setDisableAutoCompactions(true), folder.toString());
                FlushOptions flush = new FlushOptions();
                WriteOptions unlogged = new WriteOptions().setDisableWAL(true)) {
            for (int table = 0; table < NewTables.MOST; table++) {
                for (int row = 0; row < 2 * BYTES / value.length; row++) {
                    random.nextBytes(value);
                    db.put(unlogged, key(row * NewTables.MOST + table), value);
                }
                db.flush(flush);
            }
        }
    }

    private List<String> tables() {
        return Stream.of(Objects.requireNonNull(folder.toFile().list()))
                .filter(name -> name.endsWith(".sst"))
                .sorted()
                .toList();
    }
}
