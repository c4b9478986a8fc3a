// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.holdfast.statemachine.queue.QueueTables;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EncodedRowsTest {
    @ParameterizedTest
    @ValueSource(ints = {2 << 10, 16 << 10, 256 << 10})
    void anySize_changesNoResult(int shardBytes) {
        Random random = new Random(shardBytes);
        EncodedRows cache = new EncodedRows(3, shardBytes);
        int readTogether = 0;
        for (int stores = 0; stores < 3; stores++) {
            Store model = new MemoryStore();
            Store store = new BufferedStore(new MemoryStore(), new StoreMemory(1), cache);
            for (int step = 0; step < 20_000; step++) {
                byte[] key = Key.of((byte) 1, random.nextInt(30), new byte[random.nextInt(20)])
                        .bytes();
                if (step % 5 == 0) {
                    List<Key> keys = IntStream.range(0, 20)
                            .mapToObj(i -> Key.of((byte) 1, random.nextInt(30), new byte[i]))
                            .toList();
                    store.prefetch(keys);
                    Map<Key, byte[]> some = store.getSome(keys);
                    some.forEach((each, row) -> assertArrayEquals(model.find(each), row));
                    readTogether += some.size();
                }
                if (random.nextBoolean()) {
                    assertArrayEquals(model.get(key), store.get(key));
                    continue;
                }
                byte[] value = new byte[random.nextInt(step % 20 == 0 ? 1_200 : 40)];
                random.nextBytes(value);
                List<Store.Change> change = List.of(
                        step % 3 == 0
                                ? row(Key.ofBytes(key), value)
                                : new Store.Change(key, step % 7 == 0 ? null : value));
                model.write(change);
                store.write(change);
            }
        }
        assertThat(readTogether).as("only the cache answers getSome").isGreaterThan(1_000);
    }

    private static Store.Change row(Key key, byte[] value) {
        return new Store.Change(key, Tables.SESSIONS, BytesValue.of(ByteString.copyFrom(value)), null, false);
    }

    @Test
    void writtenRow_entersTheCache_onlyIfItsTableIsRead() {
        EncodedRows cache = new EncodedRows(4 << 20);
        IntStream.range(0, 1_000).forEach(i -> cache.add(Key.of((byte) 1, i), new byte[1]));
        Store store = new BufferedStore(new MemoryStore(), StoreMemory.DEFAULT, cache);
        Store.Change ofRead = row(Key.of((byte) 1, 7), new byte[] {1});
        Store.Change ofOther = row(Key.of((byte) 2, 7), new byte[] {2});

        store.write(List.of(ofRead, ofOther));
        store.snapshot().close();
        cache.add(Key.of((byte) 2, 8), new byte[1]);

        assertThat(cache.get(ofRead.key)).isEqualTo(ofRead.value());
        assertThat(cache.get(ofOther.key)).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writtenRows_enlargeTheCache_onlyIfTheyAreNew(boolean isNew) {
        EncodedRows cache = new EncodedRows(4 << 20);
        cache.add(Key.of((byte) 1, 0), new byte[1]);

        for (int i = 1; i <= 5_000; i++) {
            cache.update(new Store.Change(Key.of((byte) 1, i), Tables.SESSIONS, null, new byte[1], isNew));
        }

        assertThat(cache.get(Key.of((byte) 1, 5_000))).isEqualTo(isNew ? new byte[1] : null);
    }

    @Test
    void bulkLoad_fillsTheCache() {
        Store store = new BufferedStore(new MemoryStore(), new StoreMemory(100, 4 << 20));
        List<Key> keys =
                IntStream.range(0, 10_000).mapToObj(i -> Key.of((byte) 1, i)).toList();
        for (Key key : keys) {
            assertThat(store.find(key)).isNull();
            store.write(List.of(new Store.Change(key, Tables.SESSIONS, null, key.bytes(), true)));
        }
        store.snapshot().close();

        assertThat(keys.subList(5_000, 10_000)).allMatch(key -> Arrays.equals(key.bytes(), store.find(key)));
        assertThat(store.uncachedReads()).isZero();
    }

    static List<Table<?>> tablesThatAreReadOnce() {
        return List.of(QueueTables.QUEUE_ITEMS, Tables.REPLIES, Tables.BACKLOG, Tables.HISTORY, Tables.REQUESTS);
    }

    @ParameterizedTest
    @MethodSource("tablesThatAreReadOnce")
    void rowsThatAreReadOnce_evictNoOther(Table<?> table) {
        EncodedRows cache = new EncodedRows(1, 2 << 10);
        Store store = new BufferedStore(new MemoryStore(), new StoreMemory(1), cache);
        IntStream.rangeClosed(0, 1_000).forEach(i -> cache.add(Tables.SESSIONS.key(i), new byte[1]));
        List<Key> keys =
                IntStream.range(0, 1_001).mapToObj(i -> table.key(1, i)).toList();
        keys.forEach(key -> store.write(List.of(new Store.Change(key.bytes(), new byte[0]))));
        Key removed = keys.get(0);
        store.write(List.of(new Store.Change(removed.bytes(), null)));
        Rows rows = new Rows(store);

        assertThat(keys).filteredOn(key -> rows.get(table, key) == null).containsExactly(removed);

        assertThat(cache.get(Tables.SESSIONS.key(1_000))).isNotNull();
    }

    @Test
    void rowThatGrowsByAByte_evictsNoOther() {
        RowRing ring = new RowRing(2 << 10);
        List<Key> keys =
                IntStream.range(0, 12).mapToObj(i -> Key.of((byte) 1, i)).toList();
        keys.forEach(key -> ring.add(key, new byte[100]));

        keys.stream().skip(6).forEach(key -> ring.update(new Store.Change(key.bytes(), new byte[101])));

        assertThat(keys).allMatch(key -> ring.get(key) != null);
    }

    @Test
    void failedWrite_leavesNoRowInTheCache() {
        Store broken = (Store) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    throw new IllegalStateException("broken");
                });
        EncodedRows cache = new EncodedRows(4 << 20);
        IntStream.range(0, 1_000).forEach(i -> cache.add(Key.of((byte) 1, i), new byte[1]));
        Store store = new BufferedStore(broken, StoreMemory.DEFAULT, cache);
        Store.Change change = row(Key.of((byte) 1, 7), new byte[] {1});
        store.write(List.of(change));

        assertThatIllegalStateException().isThrownBy(store::snapshot);

        assertThat(cache.get(change.key)).isNull();
    }

    @Test
    void ringOfSeveralPages_keepsItsLatestRows() {
        Random random = new Random(1);
        RowRing ring = new RowRing(256 << 10);
        byte[][] values = new byte[3_000][];
        for (int i = 0; i < values.length; i++) {
            values[i] = new byte[random.nextInt(1_000)];
            random.nextBytes(values[i]);
            ring.add(Key.of((byte) 1, i), values[i]);
        }

        for (int i = 0; i < values.length; i++) {
            byte[] found = ring.get(Key.of((byte) 1, i));
            if (found != null || i >= values.length - 300) { // more than two of the three pages
                assertArrayEquals(values[i], found);
            }
        }
    }

    @Test
    void rowsInUse_needNoReadOfTheStore() {
        Store below = new MemoryStore();
        Store store = new BufferedStore(below, new StoreMemory(100, 4 << 20));
        List<byte[]> keys = IntStream.range(0, 2_000)
                .mapToObj(i -> Key.of((byte) 1, i).bytes())
                .toList();
        below.write(keys.stream().map(key -> new Store.Change(key, key)).toList());
        keys.forEach(store::get);
        keys.forEach(store::get);

        below.write(keys.stream().map(key -> new Store.Change(key, null)).toList());

        assertThat(keys).allMatch(key -> Arrays.equals(key, store.get(key)));
    }
}
