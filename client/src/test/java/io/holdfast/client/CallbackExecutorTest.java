// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that executors which reject, block or run tasks immediately affect only callbacks. */
@Timeout(60)
class CallbackExecutorTest {

    private static SharedValue<Long> counter(HoldfastClient client) {
        return client.value("counter", Typecode.INT64, 0L);
    }

    /** Rejects all tasks while it is closed. */
    private static final class Gate implements Executor {
        private final AtomicBoolean closed = new AtomicBoolean();

        @Override
        public void execute(Runnable task) {
            if (closed.get()) {
                throw new RejectedExecutionException("no more");
            }
            new Thread(task, "program").start();
        }
    }

    @Test
    void fullExecutor_whoseCallbacksBlock_endsFuturesWithTheReason_andTheSessionLives() throws Exception {
        ThreadPoolExecutor full = new ThreadPoolExecutor(2, 2, 1, TimeUnit.MINUTES, new ArrayBlockingQueue<>(4));
        Queue<ConnectionState> states = new ConcurrentLinkedQueue<>();
        Queue<String> threads = new ConcurrentLinkedQueue<>();
        CountDownLatch blocked = new CountDownLatch(1);
        Thread program = Thread.currentThread();
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client()
                        .callbackExecutor(full)
                        .addListener((now, before) -> states.add(now))
                        .connect()) {
            SharedValue<Long> counter = counter(client);
            List<CompletableFuture<?>> all = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                all.add(counter.addAndGetAsync(1L).whenComplete((sum, error) -> {
                    threads.add(Thread.currentThread().getName());
                    if (error == null
                            && Thread.currentThread()
                                    != program) { // a stage that is already complete runs in this thread
                        await(blocked);
                    }
                }));
            }
            assertThatThrownBy(() -> all.get(49).get(20, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(CallbackRejectedException.class)
                    .hasMessageContaining("The call has taken effect");
            assertThat(counter.get()).as("blocking calls need no callback").isEqualTo(50);
            blocked.countDown();
            for (CompletableFuture<?> one : all) {
                assertThat(one.handle((sum, error) -> sum != null || error != null)
                                .get(20, TimeUnit.SECONDS))
                        .isTrue();
            }
            assertThat(threads).noneMatch(name -> name.contains("holdfast-io") || name.contains("holdfast-session"));
            assertThat(states).doesNotContain(ConnectionState.LOST);
        } finally {
            full.shutdownNow();
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void grants_thatCannotBeDelivered_goBack() throws Exception {
        Gate gate = new Gate();
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().callbackExecutor(gate).connect()) {
            SharedLock lock = client.lock("lock");
            LockHandle held = lock.acquire();
            CompletableFuture<LockHandle> next = lock.acquireAsync();
            cluster.await(() -> cluster.waiters("lock") == 1);

            gate.closed.set(true);
            held.release();

            assertThatThrownBy(() -> next.get(20, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(CallbackRejectedException.class);
            assertThat(lock.acquire()).as("free again").isNotNull();
        }
    }

    @Test
    void release_whoseCallbackIsRefused_isDoneAllTheSame() throws Exception {
        Gate gate = new Gate();
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().callbackExecutor(gate).connect()) {
            LockHandle held = client.lock("lock").acquire();
            gate.closed.set(true);
            assertThatThrownBy(() -> held.releaseAsync().get(20, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(CallbackRejectedException.class);
            assertThat(held.isHeld()).isFalse();
            assertThat(cluster.isLocked("lock")).isFalse();
        }
    }

    @Test
    void takenItem_isDelivered_althoughTheExecutorRefuses() throws Exception {
        Gate gate = new Gate();
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().callbackExecutor(gate).connect()) {
            SharedQueue<String> queue = client.queue("queue", String.class);
            CompletableFuture<String> item = queue.takeAsync();
            gate.closed.set(true);
            queue.put("only one");
            assertThat(item.get(20, TimeUnit.SECONDS)).isEqualTo("only one");
        }
    }

    @Test
    void listeners_areTold_althoughTheExecutorRefuses() throws Exception {
        Gate gate = new Gate();
        LinkedBlockingQueue<ConnectionState> reported = new LinkedBlockingQueue<>();
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().callbackExecutor(gate).connect()) {
            gate.closed.set(true);
            client.addListener((now, before) -> {
                throw new AssertionError("of the program");
            });
            client.addListener((now, before) -> reported.add(now));
            cluster.expireSessions();
            for (ConnectionState state = null; state != ConnectionState.LOST; ) {
                state = reported.poll(20, TimeUnit.SECONDS);
                assertThat(state).isNotNull();
            }
        }
    }

    @Test
    void executor_thatBlocksOrRunsTasksAtOnce_doesNotBlockTheSession() throws Exception {
        CountDownLatch blocked = new CountDownLatch(1);
        Executor atOnce = task -> {
            await(blocked);
            task.run();
        };
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client =
                        cluster.client().callbackExecutor(atOnce).connect()) {
            SharedValue<Long> counter = counter(client);
            CompletableFuture<String> first = counter.addAndGetAsync(1L)
                    .thenApply(sum -> Thread.currentThread().getName());
            assertThat(counter.addAndGet(1L)).as("while the executor blocks").isEqualTo(2);
            blocked.countDown();
            assertThat(first.get(20, TimeUnit.SECONDS)).startsWith("holdfast-hand-over");
        }
    }
}
