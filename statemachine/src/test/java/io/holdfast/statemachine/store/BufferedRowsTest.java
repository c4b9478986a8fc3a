// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.dict.DictTables;
import io.holdfast.statemachine.queue.QueueTables;
import io.holdfast.statemachine.rows.DictOrderRow;
import io.holdfast.statemachine.rows.QueueItemRow;
import io.holdfast.statemachine.rows.WaiterRow;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Tests of rows over a buffer, against a plain {@link MemoryStore} that receives each change at once. */
class BufferedRowsTest {
    private static final Table<QueueItemRow> ITEMS = QueueTables.QUEUE_ITEMS;
    private static final Table<DictOrderRow> ORDER = DictTables.DICT_ORDER;

    private final MemoryStore below = new MemoryStore();
    private final List<Key> seeks = new ArrayList<>();
    private int gets;
    private int steps;
    private Runnable duringCheckpoint = () -> {};
    private final Store buffer = new BufferedStore((Store) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("checkpoint")) {
                    duringCheckpoint.run();
                    return null;
                }
                if (method.getName().equals("scan")) {
                    seeks.add(Key.ofBytes((byte[]) arguments[0]));
                    return counted(method.invoke(below, arguments));
                }
                gets += method.getName().equals("find") ? 1 : 0;
                return method.invoke(below, arguments);
            }));
    private final Rows rows = new Rows(buffer);
    private MemoryStore model = new MemoryStore();

    @Test
    void randomChanges_areReadAsFromAPlainStore() {
        Random random = new Random(1);
        for (int step = 0; step < 20_000; step++) {
            int mark = rows.mark();
            MemoryStore marked = model.copy();
            randomStep(random, ITEMS, BufferedRowsTest::item, 30);
            randomStep(random, ORDER, BufferedRowsTest::order, 2);
            if (random.nextInt(5) == 0) {
                rows.rollback(mark);
                model = marked;
            } else if (random.nextBoolean()) {
                rows.commit();
                if (random.nextInt(30) == 0) {
                    assertThat(StateDigest.of(buffer.snapshot())).isEqualTo(StateDigest.of(model));
                }
            }
        }
    }

    private <R extends MessageLite> void randomStep(Random random, Table<R> table, IntFunction<R> row, int scanOdds) {
        View expected = new SnapshotView(model);
        Key key = randomKey(random, table);
        assertThat(rows.get(table, key)).isEqualTo(expected.get(table, key));
        if (expected.get(table, key) == null || random.nextInt(4) == 0) {
            put(table, key, row.apply(random.nextInt(700)));
        } else {
            remove(table, key);
        }
        if (random.nextInt(scanOdds) == 0) {
            Key from = random.nextBoolean()
                    ? randomKey(random, table)
                    : randomKey(random, table).next();
            Key to = random.nextBoolean()
                    ? randomKey(random, table)
                    : table.key(from.number(0)).afterPrefix();
            int limit = 1 + random.nextInt(12);
            assertThat(rows.scan(table, from, to, limit)).isEqualTo(expected.scan(table, from, to, limit));
            assertThat(rows.last(table, from, to)).isEqualTo(expected.last(table, from, to));
        }
    }

    private static Key randomKey(Random random, Table<?> table) {
        return table.key(random.nextInt(2), 40L * random.nextInt(10));
    }

    @Test
    void secondScan_seeksBehindTheGaps() {
        put(ORDER, ORDER.key(1, 1_000), order(1));
        put(ORDER, ORDER.key(1, 2_000), order(1));
        rows.commit();
        for (int i = 0; i < 2; i++) {
            seeks.clear();
            assertThat(rows.scan(ORDER, ORDER.key(1, 0), ORDER.key(2), 10)).hasSize(2);
        }
        assertThat(seeks).containsExactly(ORDER.key(1, 1_000), ORDER.key(1, 2_000));
    }

    @Test
    void scan_stepsToNoRowAfterItsLast() {
        for (int i = 0; i < 5; i++) {
            put(ITEMS, ITEMS.key(1, i), item((int) View.SOME_BYTES));
        }
        rows.setVersion(ClusterVersions.LATEST);
        rows.commit();
        assertThat(rows.scan(ITEMS, ITEMS.key(1), 3)).hasSize(3);
        assertThat(steps).isEqualTo(3);
        assertThat(rows.some(ITEMS, ITEMS.key(1), ITEMS.key(2), 3)).hasSize(1);
        assertThat(steps).isEqualTo(4);
    }

    @Test
    void rowsTooHeavyForTheCache_areReadOnceInAnEntry() {
        Key one = Tables.WAITERS.key(1, 1);
        Key other = Tables.WAITERS.key(1, 2);
        put(Tables.WAITERS, one, largeWaiter(1));
        put(Tables.WAITERS, other, largeWaiter(2));
        rows.commit();
        buffer.snapshot().close();
        rows.watch(Tables.WAITERS);

        assertThat(rows.get(Tables.WAITERS, one)).isEqualTo(largeWaiter(1));
        rows.update(Tables.WAITERS, other, largeWaiter(3));
        rows.delete(Tables.WAITERS, one);
        assertThat(gets).isEqualTo(2);

        rows.commit();
        assertThat(rows.get(Tables.WAITERS, one)).isNull();
        assertThat(rows.get(Tables.WAITERS, other)).isEqualTo(largeWaiter(3));
    }

    @Test
    void consecutive_hasTheRowsAndTheWorkOfAScan() {
        Random random = new Random(1);
        for (int queue = 0; queue < 60; queue++) {
            rows.setVersion(random.nextBoolean() ? ClusterVersions.FIRST : ClusterVersions.LATEST);
            for (int i = 0; i < 20; i++) {
                put(ITEMS, ITEMS.key(queue, i), item(1 << random.nextInt(17)));
                if (random.nextInt(8) == 0) {
                    rows.commit();
                }
            }
            int count = 1 + random.nextInt(18);
            rows.forgetWorkSince(0);
            var found = rows.consecutive(ITEMS, queue, 2, count);
            long work = rows.work();
            assertThat(found).isEqualTo(rows.some(ITEMS, ITEMS.key(queue, 2), ITEMS.key(queue + 1L), count));
            assertThat(rows.work()).isEqualTo(2 * work);
        }
    }

    @Test
    void items_stayInTheBuffer_exceptDuringACheckpoint() {
        putItemAndWriteBuffer(1);
        assertThat(below.get(ITEMS.key(1, 1).bytes())).isNull();
        duringCheckpoint = () -> {
            assertThat(StateDigest.of(below)).isEqualTo(StateDigest.of(model));
            putItemAndWriteBuffer(2);
            assertThat(StateDigest.of(below)).isEqualTo(StateDigest.of(model));
        };
        buffer.checkpoint(Path.of("unused"));
        putItemAndWriteBuffer(3);
        assertThat(new SnapshotView(below).scan(ITEMS, ITEMS.key(), 10)).hasSize(2);
    }

    @Test
    void oldestItems_areWritten_aboveTheirLimit() {
        long count = StoreMemory.DEFAULT.itemBytes() / 500 + StoreMemory.DEFAULT.bufferRows();
        for (long i = 1; i <= count; i++) {
            put(ITEMS, ITEMS.key(i, 1), item(500));
            rows.commit();
        }
        assertThat(below.get(ITEMS.key(1, 1).bytes())).isNotNull();
        assertThat(below.get(ITEMS.key(count / 2, 1).bytes())).isNull();
        assertThat(StateDigest.of(buffer.snapshot())).isEqualTo(StateDigest.of(model));
    }

    @Test
    void longQueue_keepsOnlyItsLatestItems() {
        for (int i = 1; i <= BufferedStore.KEPT_ITEMS + StoreMemory.DEFAULT.bufferRows(); i++) {
            put(ITEMS, ITEMS.key(1, i), item(1));
        }
        rows.commit();
        assertThat(StateDigest.of(below).rows()).as("left to the next entries").isZero();
        rows.commit();
        assertThat(StateDigest.of(below).rows()).isEqualTo(StoreMemory.DEFAULT.bufferRows());
        assertThat(StateDigest.of(buffer.snapshot())).isEqualTo(StateDigest.of(model));
    }

    @Test
    void bulkPuts_leaveAtMostOneOfThemToLaterEntries() {
        for (int i = 1; i <= 3 * Limits.BULK_VALUES; i++) {
            put(ITEMS, ITEMS.key(1, i), item(1));
            if (i % Limits.BULK_VALUES == 0) {
                rows.commit();
            }
        }
        assertThat(StateDigest.of(below).rows()).isEqualTo(2 * Limits.BULK_VALUES - BufferedStore.KEPT_ITEMS);
        assertThat(StateDigest.of(buffer.snapshot())).isEqualTo(StateDigest.of(model));
    }

    private void putItemAndWriteBuffer(int number) {
        put(ITEMS, ITEMS.key(1, number), item(1));
        put(ORDER, ORDER.key(1, number), order(1));
        rows.commit();
        assertThat(rows.scan(ORDER, ORDER.key(), 10)).hasSize(number);
    }

    private <R extends MessageLite> void put(Table<R> table, Key key, R row) {
        if (model.get(key.bytes()) == null) {
            rows.insertUnread(table, key, row);
        } else {
            rows.upsert(table, key, row);
        }
        model.write(List.of(new Store.Change(key.bytes(), row.toByteArray())));
    }

    private void remove(Table<?> table, Key key) {
        rows.deleteUnread(table, key);
        model.write(List.of(new Store.Change(key.bytes(), null)));
    }

    private Object counted(Object iterator) {
        Class<?>[] types = {StoreReader.RowIterator.class};
        return Proxy.newProxyInstance(getClass().getClassLoader(), types, (proxy, method, arguments) -> {
            steps += method.getName().equals("next") ? 1 : 0;
            return method.invoke(iterator, arguments);
        });
    }

    private static WaiterRow largeWaiter(long sequence) {
        WaiterRow.Builder row = WaiterRow.newBuilder().setSequence(sequence);
        row.getQueueBuilder().getPutBuilder().addValues(item(1 << 20).getValue());
        return row.build();
    }

    private static QueueItemRow item(int bytes) {
        return QueueItemRow.newBuilder()
                .setValue(Value.newBuilder().setText("a".repeat(bytes)))
                .build();
    }

    private static DictOrderRow order(int bytes) {
        return DictOrderRow.newBuilder().setKey(item(bytes).getValue()).build();
    }
}
