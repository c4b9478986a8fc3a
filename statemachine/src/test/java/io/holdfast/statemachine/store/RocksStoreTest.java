// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.OpenSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class RocksStoreTest extends StoreContract {
    private static final LogItem OPEN = LogItem.newBuilder()
            .setOpen(OpenSession.newBuilder().setClientName("x"))
            .build();

    @TempDir
    private Path folder;

    private int stores;

    @Override
    Store newStore() {
        return newOther();
    }

    @Override
    Store newOther() {
        return RocksStore.open(folder.resolve("store-" + stores++));
    }

    @Test
    void checkpoint_isTheStateOfThen_andCanBeOpened() {
        Path checkpoint = folder.resolve("checkpoint");
        StateDigest then;
        try (Store store = newOther()) {
            store.write(
                    List.of(new Store.Change(bytes("01"), bytes("aa")), new Store.Change(bytes("02"), bytes("bb"))));
            then = StateDigest.of(store);
            store.checkpoint(checkpoint);
            store.write(List.of(new Store.Change(bytes("01"), null), new Store.Change(bytes("03"), bytes("cc"))));
        }
        try (Store reopened = RocksStore.open(checkpoint)) {
            assertThat(StateDigest.of(reopened)).isEqualTo(then);
            assertThat(reopened.get(bytes("01"))).isEqualTo(bytes("aa"));
            assertThat(reopened.get(bytes("03"))).isNull();
        }
    }

    /** Large rows are in blob files. A checkpoint contains them, and keeps them when the store removes them. */
    @Test
    void largeRows_areInBlobFiles_andInCheckpoints() throws IOException {
        Path checkpoint = folder.resolve("checkpoint");
        byte[] large = new byte[1 << 20];
        new Random(7).nextBytes(large);
        StateDigest then;
        try (Store store = newOther()) {
            store.write(List.of(new Store.Change(bytes("01"), large), new Store.Change(bytes("02"), bytes("bb"))));
            then = StateDigest.of(store);
            store.checkpoint(checkpoint);
            assertThat(store.get(bytes("01"))).isEqualTo(large);
            store.write(List.of(new Store.Change(bytes("01"), null)));
            assertThat(store.get(bytes("01"))).isNull();
        }
        assertThat(files(checkpoint)).anyMatch(file -> file.toString().endsWith(".blob"));
        try (Store reopened = RocksStore.open(checkpoint)) {
            assertThat(StateDigest.of(reopened)).isEqualTo(then);
            assertThat(reopened.get(bytes("01"))).isEqualTo(large);
        }
    }

    @Test
    void getSome_fillsTheBlockCache_onlyAfterRepeatedCalls() {
        List<Key> keys =
                IntStream.range(0, 200).mapToObj(i -> Key.of((byte) 1, i)).toList();
        try (Store cold = newOther()) {
            cold.write(keys.stream()
                    .map(key -> new Store.Change(key.bytes(), new byte[4_000]))
                    .toList());
            cold.checkpoint(folder.resolve("flushed"));
            for (int i = 1; i < RocksStore.READS_PER_FILL; i++) {
                assertThat(cold.getSome(keys)).hasSize(200);
            }
            long before = cold.statistics().memoryBytes();
            assertThat(cold.getSome(keys)).hasSize(200);
            assertThat(cold.statistics().memoryBytes() - before).isGreaterThan(200 * 4_000);
        }
    }

    @Test
    void writeAndGetSome_turnOffTheCountersOfTheirThread() throws RocksDBException {
        Key key = Key.of((byte) 1, 1);
        try (Store counted = newOther();
                RocksDB other = RocksDB.open(folder.resolve("other").toString())) {
            other.setPerfLevel(PerfLevel.ENABLE_COUNT);
            counted.write(List.of(new Store.Change(key.bytes(), new byte[1])));
            assertThat(other.getPerfLevel()).isEqualTo(PerfLevel.DISABLE);

            other.setPerfLevel(PerfLevel.ENABLE_COUNT);
            assertThat(counted.getSome(List.of(key))).hasSize(1);
            assertThat(other.getPerfLevel()).isEqualTo(PerfLevel.DISABLE);
        }
    }

    @Test
    void compaction_splitsALevelIntoSmallFiles() throws IOException {
        Random random = new Random(3);
        try (Store store = newOther()) {
            for (int i = 0; i < 10_000; i++) {
                byte[] value = new byte[4_000];
                random.nextBytes(value);
                byte[] key = Key.of((byte) 1, random.nextInt(Integer.MAX_VALUE)).bytes();
                store.write(List.of(new Store.Change(key, value)));
            }
            store.compact(() -> Long.MAX_VALUE);
            store.checkpoint(folder.resolve("compacted"));
        }
        assertThat(files(folder.resolve("compacted")))
                .filteredOn(file -> file.toString().endsWith(".sst"))
                .hasSize(3)
                .allMatch(file -> file.toFile().length() < 17L << 20);
    }

    @Test
    void memtables_haveInsertHints() throws IOException {
        RocksStore.open(folder.resolve("hinted")).close();
        assertThat(Files.readString(folder.resolve("hinted/LOG")))
                .contains("memtable_insert_with_hint_prefix_extractor: rocksdb.CappedPrefix");
    }

    @Test
    void checkpointOfACheckpoint_isPossible() {
        Path first = folder.resolve("first");
        Path second = folder.resolve("second");
        try (Store store = newOther()) {
            store.write(List.of(new Store.Change(bytes("01"), bytes("aa"))));
            store.checkpoint(first);
        }
        try (Store reopened = RocksStore.open(first)) {
            reopened.write(List.of(new Store.Change(bytes("02"), bytes("bb"))));
            reopened.checkpoint(second);
        }
        try (Store reopened = RocksStore.open(second)) {
            assertThat(StateDigest.of(reopened).rows()).isEqualTo(2);
        }
    }

    /** A checkpoint contains whole entries, up to its position. */
    @Test
    void checkpoint_whileEntriesAreApplied_isTheStateAfterOneOfThem() throws IOException {
        Path checkpoints = Files.createDirectory(folder.resolve("checkpoints"));
        Map<Long, StateDigest> states = new HashMap<>();
        try (Store store = newOther()) {
            Kernel kernel = new Kernel(store);
            states.put(0L, StateDigest.of(store));
            CompletableFuture<List<Position>> taken = CompletableFuture.supplyAsync(() -> IntStream.range(0, 10)
                    .mapToObj(i -> checkpoint(store, checkpoints.resolve(Integer.toString(i))))
                    .toList());
            while (!taken.isDone()) {
                open(kernel);
                states.put(kernel.appliedIndex(), StateDigest.of(store));
            }
            for (int i = 0; i < 10; i++) {
                try (Store reopened = RocksStore.open(checkpoints.resolve(Integer.toString(i)))) {
                    Position position = taken.join().get(i);
                    assertThat(StateDigest.of(reopened)).isEqualTo(states.get(position.index()));
                    assertThat(new Kernel(reopened).appliedIndex()).isEqualTo(position.index());
                }
            }
        }
    }

    @Test
    void read_ofACheckpoint_leavesNothingInItsFolder() throws IOException {
        Path checkpoint = folder.resolve("checkpoint");
        try (Store store = newOther()) {
            store.write(List.of(new Store.Change(bytes("41"), bytes("aa"))));
            store.checkpoint(checkpoint);
            List<Path> files = files(checkpoint);

            assertThat(store.read(checkpoint, bytes("41"))).isEqualTo(bytes("aa"));
            assertThat(store.read(checkpoint, bytes("42"))).isNull();
            assertThat(files(checkpoint)).isEqualTo(files);
            assertThat(Position.of(store, checkpoint)).isEqualTo(new Position(0, 0));
        }
    }

    private static Position checkpoint(Store store, Path to) {
        store.checkpoint(to);
        return Position.of(store, to);
    }

    private static List<Path> files(Path in) throws IOException {
        try (Stream<Path> files = Files.list(in)) {
            return files.sorted().toList();
        }
    }

    @Test
    void checkpoint_intoAFolderThatIsThere_fails() throws IOException {
        Path there = Files.createDirectory(folder.resolve("there"));
        try (Store store = newOther()) {
            assertFails(() -> store.checkpoint(there));
        }
    }

    @Test
    void open_ofWhatIsNoFolder_fails() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "not a folder");
        assertFails(() -> RocksStore.open(file));
    }

    @Test
    void open_whileItIsOpen_fails() {
        Path path = folder.resolve("twice");
        try (Store store = RocksStore.open(path)) {
            assertThat(store.get(bytes("01"))).isNull();
            assertFails(() -> RocksStore.open(path));
        }
    }

    @Test
    void kernel_goesOnFromACheckpoint_asIfNothingHadHappened() {
        Path checkpoint = folder.resolve("checkpoint");
        Script memory = new Script();
        try (Store store = newOther()) {
            Kernel kernel = new Kernel(store);
            apply(memory, kernel, 5);
            store.checkpoint(checkpoint);
        }
        try (Store reopened = RocksStore.open(checkpoint)) {
            Kernel kernel = new Kernel(reopened);
            assertThat(kernel.appliedIndex()).isEqualTo(5);
            apply(memory, kernel, 5);
            assertThat(StateDigest.of(reopened)).isEqualTo(StateDigest.of(memory.store()));
        }
    }

    private static void apply(Script memory, Kernel kernel, int entries) {
        for (int i = 0; i < entries; i++) {
            memory.apply(OPEN);
            open(kernel);
        }
    }

    /** Applies an entry that opens a session. */
    private static void open(Kernel kernel) {
        kernel.apply(
                kernel.appliedIndex() + 1,
                1,
                LogEntry.newBuilder()
                        .setVersion(ClusterVersions.LATEST)
                        .addItems(OPEN)
                        .build(),
                ApplyListener.NONE);
    }
}
