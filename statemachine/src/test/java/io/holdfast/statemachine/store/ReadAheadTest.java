// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.dict.DictDsl;
import io.holdfast.statemachine.dict.DictReadAhead;
import io.holdfast.statemachine.dict.DictTables;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadAheadTest {
    private static final int KEYS = 1_500;
    private static final List<Key> STORED =
            IntStream.range(0, 2_000).mapToObj(i -> Key.of((byte) 1, i)).toList();

    @TempDir
    private Path folder;

    private final Random random = new Random(1);
    private int readAlone;
    private int readTogether;
    private long sequence;

    @ParameterizedTest
    @CsvSource({"2, 0", "2, 16384", "600, 0", "600, 16384"})
    void nodeThatReadsAhead_hasTheResultsAndTheWorkOfAnother(int dictCount, int shardBytes) {
        MemoryStore plain = new MemoryStore();
        EncodedRows encoded = new EncodedRows(shardBytes == 0 ? 0 : 1, shardBytes);
        Store small = new BufferedStore(counted(RocksStore.open(folder)), new StoreMemory(1), encoded);
        try (Kernel one = new Kernel(plain);
                Kernel other = new Kernel(small)) {
            LogItem.Builder open = LogItem.newBuilder();
            open.getOpenBuilder().setTtlNanos(1);
            long session =
                    apply(one, other, entry().addItems(open)).opened().get(0).value();
            List<ObjectId> dicts = new ArrayList<>();
            while (dicts.size() < dictCount) {
                var parameters = dicts.size() % 2 == 0 ? DictDsl.PARAMETERS : DictDsl.SORTED;
                LogItem item = item(session, Script.opening("dict " + dicts.size(), parameters));
                var reply = apply(one, other, entry().addItems(item))
                        .completions()
                        .get(0)
                        .outcome()
                        .getDone();
                dicts.add(new ObjectId(reply.getOpened().getObject()));
            }
            for (int i = 0; i < 150; i++) {
                LogEntry.Builder entry = entry().setWork(i % 20 == 0 ? 500 : 0);
                for (int items = 0; items < 100; items++) {
                    ObjectId dict = dicts.get(random.nextInt(dictCount));
                    entry.addItems(item(session, command(dict, 2 * KEYS / dictCount)));
                }
                apply(one, other, entry);
            }

            assertThat(readTogether).isGreaterThan(readAlone).isGreaterThan(1_000);
            assertThat(StateDigest.of(small)).isEqualTo(StateDigest.of(plain));
        }
    }

    @Test
    void rowsAreReadTogether_untilTheCacheHasThem_andThenOnlyPrefetched() {
        List<String> calls = new ArrayList<>();
        ReadAhead ahead = new ReadAhead(observed(filledStore(), (method, result) -> calls.add(method)));

        List<List<String>> callsOfEntries = new ArrayList<>();
        List<Integer> windows = new ArrayList<>();
        for (int entry = 0; entry < 4; entry++) {
            List<Key> keys = STORED.subList(0, entry == 0 ? 2_000 : 1_000);
            calls.clear();
            windows.add(ahead.window());
            if (ahead.expect(keys.size())) {
                ahead.read(keys);
            }
            callsOfEntries.add(List.copyOf(calls));
            keys.forEach(ahead::get);
            ahead.endEntry();
        }

        List<String> both = List.of("prefetch", "getSome");
        assertThat(callsOfEntries)
                .as("the cache begins after 512 reads")
                .containsExactly(List.of(), both, both, List.of("prefetch"));
        assertThat(windows).containsExactly(64, 1_024, 1_024, 64);
    }

    @Test
    void onlyEntriesWithManyItems_predictTheNextOne() {
        ReadAhead ahead = new ReadAhead(filledStore());
        int[][] itemsAndSearches = {{100, 25}, {1, 0}, {100, 24}, {7, 100}, {100, 0}};

        List<Boolean> isUseful = new ArrayList<>();
        STORED.forEach(ahead::get);
        STORED.forEach(ahead::get);
        ahead.endEntry();
        for (int[] entry : itemsAndSearches) {
            isUseful.add(ahead.expect(entry[0]));
            STORED.subList(0, entry[1]).forEach(ahead::get);
            ahead.endEntry();
        }

        assertThat(isUseful).containsExactly(false, false, true, false, false);
    }

    @Test
    void commandsToOneDict_readItsHeadRowOnce() {
        Store below = new MemoryStore();
        below.write(List.of(new Store.Change(DictTables.DICTS.key(5).bytes(), new byte[0])));
        List<LogItem> items = IntStream.range(0, 64)
                .mapToObj(i -> Value.newBuilder().setInteger(i).build())
                .map(key -> item(1, DictDsl.put(new ObjectId(5), key, key)))
                .toList();
        Rows rows = new Rows(counted(below));

        DictReadAhead.read(rows, items);

        assertThat(readAlone).isEqualTo(1);
        assertThat(rows.work()).isZero();
    }

    @Test
    void oneEntry_readsAboutAMebibyteAhead() {
        try (Store store = new BufferedStore(counted(RocksStore.open(folder)))) {
            List<Key> keys = STORED.subList(0, 80);
            keys.forEach(key -> store.write(List.of(new Store.Change(key.bytes(), new byte[50_000]))));
            store.snapshot().close();
            ReadAhead ahead = new ReadAhead(store);
            ahead.expect(keys.size());
            keys.forEach(ahead::get);
            ahead.endEntry();

            for (int from = 0; from < keys.size(); from += 8) {
                ahead.expect(8);
                ahead.read(keys.subList(from, from + 8));
            }
        }
        assertThat(readTogether).isEqualTo(24);
    }

    private static Store filledStore() {
        Store below = new MemoryStore();
        below.write(STORED.stream()
                .map(key -> new Store.Change(key.bytes(), new byte[1]))
                .toList());
        return new BufferedStore(below, new StoreMemory(100, 4 << 20));
    }

    @Test
    void largeRows_areLeftOut() {
        List<Key> keys =
                IntStream.range(0, 100).mapToObj(i -> Tables.WAITERS.key(1, i)).toList();
        try (Store store = RocksStore.open(folder.resolve("store"))) {
            keys.forEach(key -> store.write(List.of(new Store.Change(key.bytes(), new byte[300_000]))));
            assertThat(store.getSome(keys)).as("in the memtable").hasSizeBetween(1, 5);

            store.checkpoint(folder.resolve("checkpoint"));
            assertThat(store.getSome(keys)).as("in blob files").hasSizeBetween(1, 5);
        }
    }

    private Command.Builder command(ObjectId dict, int keys) {
        Value key = Value.newBuilder().setText("key " + random.nextInt(keys)).build();
        Value number = Value.newBuilder().setInteger(random.nextInt(3)).build();
        return switch (random.nextInt(20)) {
            case 0 -> DictDsl.remove(dict, key);
            case 1 -> DictDsl.putIfAbsent(dict, key, number);
            case 2 -> DictDsl.replace(dict, key, number);
            case 3 -> DictDsl.put(dict, number, key); // the sorted dict refuses it
            case 4 -> DictDsl.put(dict, Value.getDefaultInstance(), number);
            case 5 -> DictDsl.put(new ObjectId(-1), key, number);
            case 6 -> random.nextInt(300) == 0 ? DictDsl.clear(dict) : DictDsl.remove(dict, key, number);
            default -> DictDsl.put(dict, key, number);
        };
    }

    private LogItem item(long session, Command.Builder command) {
        LogItem.Builder item = LogItem.newBuilder();
        item.getCommandBuilder().setSession(session).setCommand(command.setSequence(++sequence));
        return item.build();
    }

    private static LogEntry.Builder entry() {
        return LogEntry.newBuilder().setVersion(ClusterVersions.LATEST);
    }

    private static ApplyResult apply(Kernel one, Kernel other, LogEntry.Builder entry) {
        long index = one.appliedIndex() + 1;
        ApplyResult expected = one.apply(index, 1, entry.build(), ApplyListener.NONE);
        ApplyResult actual = other.apply(index, 1, entry.build(), ApplyListener.NONE);
        assertThat(actual.completions()).isEqualTo(expected.completions());
        assertThat(actual.work()).isEqualTo(expected.work());
        return expected;
    }

    private Store counted(Store store) {
        return observed(store, (method, result) -> {
            readAlone += method.equals("find") && result != null ? 1 : 0;
            readTogether += result instanceof Map<?, ?> found ? found.size() : 0;
        });
    }

    private static Store observed(Store store, BiConsumer<String, Object> observer) {
        Class<?>[] types = {Store.class};
        return (Store) Proxy.newProxyInstance(Store.class.getClassLoader(), types, (proxy, method, arguments) -> {
            Object result = method.invoke(store, arguments);
            observer.accept(method.getName(), result);
            return result;
        });
    }
}
