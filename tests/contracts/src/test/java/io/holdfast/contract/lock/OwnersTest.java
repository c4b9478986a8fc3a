// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.WouldWaitException;
import io.holdfast.client.lock.LockGroup;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.watch.WatchHandle;
import io.holdfast.contract.OtherThread;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that no thread of the client owns a hold. */
class OwnersTest {
    /** More tasks than the client has idle threads, so that some share one. */
    private static final int TASKS = 2 * Runtime.getRuntime().availableProcessors() + 16;

    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private final HoldfastClient client = shared.client();
    private final SharedRLock lock = client.rlock(shared.name());
    private final SharedDict<Object, Object> dict = client.dict(shared.name());

    private final ExecutorService oneThread = Executors.newSingleThreadExecutor();

    @AfterEach
    void stop() {
        oneThread.shutdownNow();
    }

    private boolean acquireAsStep() {
        return client.transactAsync(attempt -> {
                    attempt.then(lock.step().acquire());
                    return true;
                })
                .join();
    }

    @Test
    void stepOfTransactAsync_acquiresForTheCaller() {
        acquireAsStep();

        assertThat(lock.getHoldCount()).isOne();
        try (OtherThread<Boolean> rival = OtherThread.calls(this::acquireAsStep)) {
            assertThatThrownBy(rival::result).hasRootCauseInstanceOf(WouldWaitException.class);
        }
        lock.unlock();
        assertThat(lock.isLocked()).isFalse();
    }

    @Test
    void functionOfAnAsynchronousCall_isOneReentrantOwner() {
        SharedRLock same = client.rlock(lock.name());
        for (int i = 0; i < TASKS; i++) {
            assertThat(dict.computeAsync("k", (key, old) -> lock.tryLock() && same.tryLock())
                            .join())
                    .isEqualTo(i == 0);
        }
    }

    @Test
    void callThatIsCancelledBeforeItsStart_acquiresNothing() throws InterruptedException {
        BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        try (HoldfastClient paused = shared.cluster().connect(builder -> builder.callbackExecutor(tasks::add))) {
            SharedRLock same = paused.rlock(lock.name());
            assertThat(paused.transactAsync(attempt -> same.tryLock()).cancel(false))
                    .isTrue();
            CompletableFuture<Boolean> later = paused.transactAsync(attempt -> same.isLocked());
            while (!later.isDone()) {
                tasks.take().run();
            }

            assertThat(later).isCompletedWithValue(false);
        }
    }

    @Test
    void continuations_shareNoHold() throws InterruptedException {
        SharedQueue<Object> queue = client.queue(shared.name());
        BlockingQueue<Boolean> admitted = new LinkedBlockingQueue<>();
        for (int i = 0; i < TASKS; i++) {
            var _ = queue.takeAsync().thenRun(() -> admitted.add(lock.tryLock()));
            queue.put("go");

            assertThat(admitted.poll(1, TimeUnit.MINUTES)).isEqualTo(i == 0);
        }
    }

    @Test
    void stagesOfOneFuture_shareNoHold() throws InterruptedException {
        SharedQueue<Object> queue = client.queue(shared.name());
        BlockingQueue<Boolean> admitted = new LinkedBlockingQueue<>();
        CompletableFuture<Object> taken = queue.takeAsync();
        for (CompletableFuture<?> gate : List.of(taken, taken.thenApply(item -> item))) {
            var _ = gate.thenRun(() -> admitted.add(lock.tryLock()));
            var _ = gate.handle((item, error) -> admitted.add(lock.tryLock()));
            var _ = gate.thenCompose(item -> lock.tryAcquireAsync(Duration.ZERO))
                    .thenAccept(held -> admitted.add(held != null));
        }
        queue.put("go");

        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> admitted.size() == 6);
        assertThat(admitted).containsOnlyOnce(true);
    }

    @Test
    void chainOfStages_isOneOwner_alsoInAStageThatRunsAtOnce() throws InterruptedException {
        SharedQueue<Object> queue = client.queue(shared.name());
        CompletableFuture<Object> taken = queue.takeAsync();
        CompletableFuture<Integer> holds = taken.thenRun(lock::lock)
                .thenCompose(nothing -> taken.thenApply(item -> lock.getHoldCount()))
                .whenComplete((count, error) -> lock.unlock());
        queue.put("go");

        assertThat(holds).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(1);
        assertThat(lock.isLocked()).isFalse();
    }

    @Test
    void callsOfAListener_shareNoHold() throws InterruptedException {
        BlockingQueue<Boolean> admitted = new LinkedBlockingQueue<>();
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        WatchHandle watch = dict.changes().listen(batch -> admitted.add(written.join() && lock.tryLock()));
        try (watch) {
            for (int i = 0; i < TASKS; i++) {
                dict.put("k", i);
            }
            written.complete(true);

            for (int i = 0; i < TASKS; i++) {
                assertThat(admitted.poll(1, TimeUnit.MINUTES)).isEqualTo(i == 0);
            }
        }
    }

    @Test
    void functionsOnTheProgramsExecutor_shareNoHold() {
        try (HoldfastClient own = shared.cluster().connect(builder -> builder.callbackExecutor(oneThread))) {
            SharedRLock same = own.rlock(lock.name());

            assertThat(own.transactAsync(attempt -> same.tryLock()).join()).isTrue();
            assertThat(own.transactAsync(attempt -> same.tryLock()).join()).isFalse();
        }
    }

    @Test
    void eventLoop_keepsItsHold_inItsStagesAndFunctions() throws Exception {
        try (HoldfastClient own = shared.cluster().connect(builder -> builder.callbackExecutor(oneThread))) {
            SharedRLock same = own.rlock(lock.name());
            CompletableFuture<Integer> holds = CompletableFuture.completedFuture(same)
                    .thenComposeAsync(
                            mine -> mine.acquireAsync()
                                    .thenCompose(held -> own.transactAsync(attempt -> same.getHoldCount()))
                                    .whenComplete((count, error) -> same.unlock()),
                            oneThread);

            assertThat(holds).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(1);
        }
    }

    @Test
    void stagesOnTheProgramsPool_shareNoHold() throws Exception {
        try (HoldfastClient own = shared.cluster().connect(builder -> builder.callbackPool(oneThread))) {
            SharedRLock same = own.rlock(lock.name());
            LockGroup group = own.lockAll(List.of(own.lock(shared.name())));
            BlockingQueue<Boolean> admitted = new LinkedBlockingQueue<>();
            oneThread.execute(
                    () -> { // so the future is incomplete until it has both stages
                        CompletableFuture<?> released = group.releaseAsync();
                        var _ = released.thenRun(() -> admitted.add(same.tryLock()));
                        var _ = released.thenRun(() -> admitted.add(same.tryLock()));
                    });

            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> admitted.size() == 2);
            assertThat(admitted).containsOnlyOnce(true);
        }
    }
}
