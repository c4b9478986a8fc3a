// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.contract.Await;
import io.holdfast.contract.KindSample;
import io.holdfast.contract.OtherThread.Action;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that an error in a thread of the program ends only its current call and leaves nothing held, for each kind of
 * object.
 */
@Timeout(120)
@SuppressWarnings("WaitNotInLoop") // single waits are tested
class ProgramFaultsTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    static Set<String> kinds() {
        return KindSample.all().keySet();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    @Tag("nightly")
    void stackOverflow_inACall_leavesTheSessionAndTheObjectWhole(String kind) throws Exception {
        KindSample<?> sample = KindSample.all().get(kind);
        String name = shared.name();
        try (HoldfastClient client = shared.cluster().connect()) {
            long session = client.sessionId();
            Action call = sample.callOf(client, name);
            call.run();
            for (int round = 0; round < 2; round++) {
                AtomicReference<Throwable> thrown = new AtomicReference<>();
                Runnable overflow = () -> thrown.set(overflow(call));
                // A different size each time, so that the stack overflows at another place.
                Thread deep = new Thread(null, overflow, "deep", (180 << 10) + round * 4096L);
                deep.start();
                deep.join();
                assertThat(thrown.get()).isInstanceOf(StackOverflowError.class);
            }
            call.run();
            assertThat(client.sessionId()).isEqualTo(session);
            sample.callOf(shared.other(), name).run(); // nothing is held by a thread that has ended
        }
    }

    private static Throwable overflow(Action call) {
        try {
            return descend(call, 0);
        } catch (Throwable e) {
            return e;
        }
    }

    private static Throwable descend(Action call, int depth) throws Exception {
        if (depth < 0) {
            return null; // no stack is that deep
        }
        if (depth % 32 == 0) {
            call.run();
        }
        Throwable deeper = descend(call, depth + 1);
        return deeper == null ? new AssertionError("returned from " + depth) : deeper;
    }

    /**
     * Tests waits in a pool. The JDK's futures may run other tasks in a waiting thread, and those would own its locks.
     */
    @Test
    void blockingCall_inAPool_runsNoOtherTaskMeanwhile() throws Exception {
        ForkJoinPool pool = new ForkJoinPool(2, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, true);
        SharedRLock lock = shared.client().rlock(shared.name());
        SharedValue<Long> value = shared.client().value(shared.name(), Typecode.INT64, 0L);
        AtomicInteger inside = new AtomicInteger();
        List<CompletableFuture<?>> tasks = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            tasks.add(CompletableFuture.runAsync(
                    () -> {
                        lock.lock();
                        try {
                            assertThat(inside.incrementAndGet()).isEqualTo(1);
                            value.addAndGet(1L);
                            inside.decrementAndGet();
                        } finally {
                            lock.unlock();
                        }
                    },
                    pool));
        }
        for (CompletableFuture<?> task : tasks) {
            task.get(20, TimeUnit.SECONDS);
        }
        pool.shutdown();
    }

    @Test
    void grant_thatTheCallbackExecutorRefuses_goesBack() throws Exception {
        AtomicBoolean refuses = new AtomicBoolean();
        try (HoldfastClient client = shared.cluster()
                .connect(builder -> builder.callbackExecutor(task -> {
                    if (refuses.get()) {
                        throw new RejectedExecutionException("full");
                    }
                    task.run();
                }))) {
            String name = shared.name();
            SharedLock lock = client.lock(name + "/lock");
            SharedRLock rlock = client.rlock(name + "/rlock");
            SharedCondition condition = rlock.condition(name + "/condition");
            SharedSemaphore semaphore = client.boundedSemaphore(name + "/semaphore", 1);
            LockHandle held = lock.acquire();
            semaphore.acquire();
            var _ = rlock.acquire();
            List<CompletableFuture<?>> refused =
                    List.of(condition.awaitAsync(), lock.acquireAsync(), semaphore.acquireAsync());
            Await.until(() -> lock.getQueueLength() == 1 && semaphore.getQueueLength() == 1 && condition.hasWaiters());
            refuses.set(true);
            held.release();
            semaphore.release();
            SharedRLock others = shared.other().rlock(name + "/rlock");
            try (LockHandle signaller = others.acquire()) {
                others.condition(name + "/condition").signal();
                assertThat(signaller.isHeld()).isTrue();
            }

            for (CompletableFuture<?> each : refused) {
                assertThatThrownBy(() -> each.get(20, TimeUnit.SECONDS))
                        .hasCauseInstanceOf(CallbackRejectedException.class);
            }
            assertThat(others.tryAcquire(Duration.ofSeconds(20))).isNotNull();
            assertThat(shared.other().lock(name + "/lock").tryLock(20, TimeUnit.SECONDS))
                    .isTrue();
            assertThat(shared.other().boundedSemaphore(name + "/semaphore", 1).tryAcquire(20, TimeUnit.SECONDS))
                    .isTrue();
        }
    }
}
