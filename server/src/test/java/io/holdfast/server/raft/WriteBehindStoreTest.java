// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.server.threads.ThreadScope;
import io.holdfast.statemachine.store.BufferedStore;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.MemoryStore;
import io.holdfast.statemachine.store.RocksStore;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreException;
import io.holdfast.statemachine.store.StoreMemory;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WriteBehindStoreTest {
    private static final long SEED = 20270104;
    private static final int ROWS = WriteBehindStore.LEAST_ROWS;
    private static final byte[] OLD = {1};
    private static final byte[] NEW = {2};

    @TempDir
    private static Path checkpoints;

    @TempDir
    private Path folder;

    /** Each write below waits for this, and fails with its exception. */
    private final CompletableFuture<StoreException> disk = new CompletableFuture<>();

    private final CompletableFuture<Throwable> reported = new CompletableFuture<>();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final WaitTracker waits = new WaitTracker(System::nanoTime);
    private Store below;
    private Store store;

    private static byte[] key(int number) {
        return ByteBuffer.allocate(5).put((byte) 1).putInt(number).array();
    }

    /** Returns changes that remove the first row, and replace the next ones. */
    private static List<Store.Change> changes(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Store.Change(key(i), i == 0 ? null : NEW))
                .toList();
    }

    @BeforeEach
    void open() {
        below = RocksStore.open(folder.resolve("store"));
        below.write(IntStream.rangeClosed(0, ROWS)
                .mapToObj(i -> new Store.Change(key(i), OLD))
                .toList());
        Store slow = (Store) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("write") && disk.join() != null) {
                        throw disk.join();
                    }
                    calls.add(method.getName());
                    return method.invoke(below, arguments);
                });
        store = new WriteBehindStore(slow, StoreMemory.DEFAULT, "store-test", waits, reported::complete);
    }

    @AfterEach
    void close() {
        disk.complete(null);
        store.close();
    }

    @Test
    void largeWrite_returnsAtOnce_andReadsSeeIt() {
        store.write(changes(ROWS));

        assertThat(below.get(key(1))).isEqualTo(OLD);
        assertThat(store.get(key(0))).isNull();
        assertThat(store.get(key(1))).isEqualTo(NEW);
        assertThat(store.get(key(ROWS))).isEqualTo(OLD);
        Map<Key, byte[]> some = store.getSome(
                IntStream.of(0, 1, ROWS).mapToObj(i -> Key.ofBytes(key(i))).toList());
        assertThat(some).containsOnlyKeys(Key.ofBytes(key(ROWS)));

        disk.complete(null);
        await().untilAsserted(() -> assertThat(below.get(key(1))).isEqualTo(NEW));
    }

    @Test
    void smallWrite_reachesTheOtherStore_andAPendingOneDoesNotHideIt() {
        disk.complete(null);
        store.write(changes(ROWS));

        store.write(List.of(new Store.Change(key(0), OLD)));

        assertThat(below.get(key(0))).isEqualTo(OLD);
        assertThat(store.get(key(0))).isEqualTo(OLD);
    }

    @Test
    void hangingWrite_isMeasured_whileNoCallerWaits() {
        store.write(changes(ROWS));

        await().until(() -> waits.waitingNanos() > 0);
        disk.complete(null);
        await().until(() -> waits.waitingNanos() == 0);
    }

    @Test
    void writeAboveTheBoundOfTheHeap_isNotPending() {
        byte[] value = new byte[(int) StoreMemory.DEFAULT.pendingBytes() / ROWS];
        disk.complete(new StoreException("no space", new IOException()));

        assertThatThrownBy(() -> store.write(IntStream.range(0, ROWS)
                        .mapToObj(i -> new Store.Change(key(i), value))
                        .toList()))
                .isSameAs(disk.join());
    }

    @Test
    void withoutItsThread_theCallerWrites() {
        disk.complete(null);
        ThreadScope scope = new ThreadScope("test", error -> {});
        Store ended = CompletableFuture.supplyAsync(
                        () -> new WriteBehindStore(below, StoreMemory.DEFAULT, "ended", waits, reported::complete),
                        task -> NodeThreads.create(scope, "owner", task).start())
                .join();
        scope.end();

        ended.write(changes(ROWS));

        assertThat(below.get(key(1))).isEqualTo(NEW);
    }

    static List<Named<Consumer<Store>>> usesThatWait() {
        return List.of(
                Named.of("write", store -> store.write(changes(ROWS))),
                Named.of("small write", store -> store.write(changes(1))),
                Named.of("scan", store -> store.scan(key(0), key(1)).close()),
                Named.of("last", store -> store.last(key(0), key(1))),
                Named.of("snapshot", store -> store.snapshot().close()),
                Named.of("checkpoint", store -> store.checkpoint(checkpoints.resolve("checkpoint"))),
                Named.of("compact", store -> store.compact(() -> 0)));
    }

    @ParameterizedTest
    @MethodSource("usesThatWait")
    void otherUses_waitForThePendingWrite(Consumer<Store> use) throws Exception {
        assertWaits(use);
    }

    @Test
    void close_waitsForThePendingWrite() throws Exception {
        assertWaits(Store::close);
        assertThat(calls).containsExactly("write", "close");
    }

    private void assertWaits(Consumer<Store> use) throws Exception {
        store.write(changes(ROWS));
        FutureTask<?> task = new FutureTask<>(() -> use.accept(store), null);
        Thread user = new Thread(task);
        user.start();

        await().until(() -> user.getState() != Thread.State.RUNNABLE && user.getState() != Thread.State.BLOCKED);
        assertThat(task).isNotDone();
        assertThat(calls).isEmpty();
        disk.complete(null);
        task.get();
        assertThat(calls.get(0)).isEqualTo("write");
    }

    @ParameterizedTest
    @MethodSource("usesThatWait")
    void failure_isReportedWithoutAnotherCall_andFailsLaterUses(Consumer<Store> use) {
        StoreException full = new StoreException("no space", new IOException());
        store.write(changes(ROWS));

        disk.complete(full);

        assertThat(reported.join()).isSameAs(full);
        assertThatThrownBy(() -> use.accept(store))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("no space");
        assertThat(store.get(key(1))).isEqualTo(NEW);
    }

    @Test
    void belowABufferAndItsCache_noResultChanges() {
        disk.complete(null);
        Random random = new Random(SEED);
        Store model = new MemoryStore();
        IntStream.rangeClosed(0, ROWS).forEach(i -> model.write(List.of(new Store.Change(key(i), OLD))));
        Store buffer = new BufferedStore(store, new StoreMemory(15, 4 << 20));

        for (int step = 1; step <= 30_000; step++) {
            List<Key> keys = random.ints(2, 0, 8 * ROWS)
                    .mapToObj(i -> Key.ofBytes(key(i)))
                    .toList();
            buffer.getSome(keys).forEach((key, value) -> assertArrayEquals(model.find(key), value));
            byte[] key = key(random.nextInt(8 * ROWS));
            assertArrayEquals(model.get(key), buffer.get(key));
            List<Store.Change> change = List.of(new Store.Change(key, random.nextInt(4) == 0 ? null : key(step)));
            model.write(change);
            buffer.write(change);
            if (step % 10_000 == 0) {
                Path checkpoint = folder.resolve("checkpoint-" + step);
                buffer.checkpoint(checkpoint);
                try (Store restored = RocksStore.open(checkpoint)) {
                    assertThat(StateDigest.of(restored)).isEqualTo(StateDigest.of(model));
                }
            }
        }
    }
}
