// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.RocksStore;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FilteredStoreTest {
    private static final int STORED = 2_000;

    @TempDir
    private Path folder;

    private static byte[] key(int table, int number) {
        return ByteBuffer.allocate(5).put((byte) table).putInt(number).array();
    }

    private FilteredStore open(int bytes) {
        Store below = RocksStore.open(folder);
        below.write(IntStream.range(0, 2 * STORED)
                .mapToObj(i -> new Store.Change(key(1 + i % 2, i / 2), new byte[1]))
                .toList());
        return new FilteredStore(below, new WaitTracker(System::nanoTime), FilteredStore.memory(bytes));
    }

    @ParameterizedTest
    @ValueSource(ints = {992, 4 << 10, 64 << 10})
    void keysFromBeforeDuringAndAfterScans_areFound(int bytes) {
        Random random = new Random(bytes);
        try (Store store = open(bytes)) {
            for (int next = STORED; next < STORED + 2 * FilteredStore.MIN_MISSES; next++) {
                store.prefetch(List.of(Key.ofBytes(key(1, next))));
                assertNull(store.get(key(1, next)));
                assertNull(store.get(key(2, next)));
                store.write(List.of(new Store.Change(key(1, next), new byte[1])));
                assertNotNull(store.get(key(1, random.nextInt(next + 1))));
                assertNotNull(store.get(key(2, random.nextInt(STORED))));
            }
        }
    }

    @Test
    void missingKeys_rarelyReachTheStore() {
        try (FilteredStore store = open(2 * STORED)) {
            IntStream.rangeClosed(1, FilteredStore.MIN_MISSES).forEach(i -> store.get(key(1, -i)));

            await().until(() -> IntStream.rangeClosed(1, 1_000)
                            .filter(i -> store.isAbsent(Key.ofBytes(key(1, -i))))
                            .count()
                    > 980);
            assertThat(IntStream.range(0, STORED))
                    .noneMatch(i -> store.isAbsent(Key.ofBytes(key(1, i))) || store.isAbsent(Key.ofBytes(key(2, i))));
        }
    }

    @Test
    void keysThatTablesBuild_areFoundAfterAScanOfTheirBytes() {
        Table<?> table = Tables.SESSIONS;
        List<Key> keys = new ArrayList<>(List.of(table.key(1), table.key(1, 2), table.key(1, 2, 3)));
        for (int length = 1; length < 30; length++) {
            keys.addAll(List.of(table.key("a".repeat(length)), table.key(7, "b".repeat(length))));
        }
        Store below = RocksStore.open(folder);
        keys.forEach(key -> below.write(List.of(new Store.Change(key.bytes(), new byte[1]))));
        try (FilteredStore store =
                new FilteredStore(below, new WaitTracker(System::nanoTime), FilteredStore.memory(4 << 10))) {
            IntStream.range(0, FilteredStore.MIN_MISSES).forEach(i -> store.find(table.key(2)));
            await().until(() -> store.isAbsent(table.key(2)));

            assertThat(keys).allMatch(key -> store.find(key) != null);
        }
    }

    @Test
    void getSome_skipsTheFilter_onlyAfterItFoundAllKeysOfTheTable() {
        WaitTracker waits = new WaitTracker(System::nanoTime);
        List<Integer> passed = new ArrayList<>();
        Store below = new WatchedStore(RocksStore.open(folder), waits) {
            @Override
            public Map<Key, byte[]> getSome(List<Key> keys) {
                passed.add(keys.size());
                return super.getSome(keys);
            }
        };
        Key stored = Key.ofBytes(key(1, 0));
        Key missing = Key.ofBytes(key(1, 1));
        below.write(List.of(new Store.Change(stored.bytes(), new byte[1])));
        try (FilteredStore store = new FilteredStore(below, waits, FilteredStore.memory(64))) {
            IntStream.range(0, FilteredStore.MIN_MISSES).forEach(i -> store.get(missing.bytes()));
            await().until(() -> store.isAbsent(missing));

            List<Key> both = List.of(stored, missing);
            for (List<Key> keys : List.of(both, List.of(stored), both, both)) {
                assertThat(store.getSome(keys)).containsOnlyKeys(stored);
            }
            below.write(List.of(new Store.Change(key(2, 0), new byte[1])));
            assertThat(store.getSome(List.of(Key.ofBytes(key(2, 0))))).hasSize(1);
            assertThat(store.getSome(both)).containsOnlyKeys(stored);
        }
        assertThat(passed).containsExactly(1, 1, 2, 1, 1, 1);
    }

    @Test
    void nextStore_reusesTheMemory_andHasOnlyItsOwnKeys() {
        Supplier<ByteBuffer> memory = FilteredStore.memory(64);
        ByteBuffer first = memory.get();
        for (int own = 0; own < 2; own++) {
            byte[] other = key(1, 1 - own);
            Store below = RocksStore.open(folder.resolve("store-" + own));
            below.write(List.of(new Store.Change(key(1, own), new byte[1])));
            try (FilteredStore store = new FilteredStore(below, new WaitTracker(System::nanoTime), memory)) {
                assertNotNull(store.get(key(1, own)));
                IntStream.range(0, FilteredStore.MIN_MISSES).forEach(i -> store.get(other));

                await().until(() -> store.isAbsent(Key.ofBytes(other)));
                assertNotNull(store.get(key(1, own)));
            }
            assertThat(memory.get()).isSameAs(first).isNotEqualTo(ByteBuffer.allocate(64));
        }
    }
}
