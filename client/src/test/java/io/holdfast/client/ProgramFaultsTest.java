// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that an error in a thread of the application affects only the call of that thread. */
@Timeout(60)
class ProgramFaultsTest {

    private static SharedValue<Long> counter(HoldfastClient client) {
        return client.value("counter", Typecode.INT64, 0L);
    }

    // ---- stack overflows ------------------------------------------------------------------------

    /** Returns one call of each kind. After the call, the client holds nothing. */
    static Stream<Arguments> calls() {
        return Stream.of(
                call("command", client -> {
                    SharedValue<Long> value = counter(client);
                    return () -> value.set(1L);
                }),
                call("command, without blocking", client -> {
                    SharedValue<Long> value = counter(client);
                    return () -> ignore(value.setAsync(1L));
                }),
                call("query", client -> counter(client)::get),
                call("wait and release", client -> {
                    SharedLock lock = client.lock("lock");
                    return () -> {
                        lock.lock();
                        try {
                            Thread.onSpinWait();
                        } finally {
                            lock.unlock();
                        }
                    };
                }),
                call("wait, without blocking, that is given up", client -> {
                    SharedLock lock = client.lock("lock");
                    return () -> {
                        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
                        if (!acquired.cancel(false)) { // the lock was granted first
                            acquired.join().release();
                        }
                    };
                }),
                call("items", client -> {
                    SharedQueue<String> queue = client.queue("queue", String.class);
                    return () -> ignore(queue.putAsync("item"));
                }),
                call("calls on the callback executor", client -> {
                    SharedValue<Long> value = counter(client);
                    return () -> ignore(value.updateAsync(old -> old + 1));
                }));
    }

    private static Arguments call(String name, Function<HoldfastClient, Runnable> call) {
        return Arguments.of(name, call);
    }

    private static void ignore(CompletableFuture<?> unused) {}

    @ParameterizedTest(name = "{0}")
    @MethodSource("calls")
    @Tag("slow")
    void stackOverflow_endsTheCall_andNeitherTheSessionNorOtherCalls(
            String name, Function<HoldfastClient, Runnable> prepare) throws Exception {
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().connect()) {
            LockHandle held = client.lock("held").acquire();
            Runnable call = prepare.apply(client);
            long session = client.sessionId();
            for (int round = 0; round < 3; round++) {
                AtomicReference<Throwable> thrown = new AtomicReference<>();
                // A different stack size each time, so that the stack overflows at another place.
                Thread deep = new Thread(null, () -> thrown.set(overflow(call)), "deep", (200 << 10) + round * 4096L);
                deep.start();
                deep.join();
                assertThat(thrown.get()).isInstanceOf(StackOverflowError.class);
            }
            SharedValue<Long> after = client.value("after", Typecode.INT64, 0L);
            assertThat(after.addAndGetAsync(1L).get(20, TimeUnit.SECONDS)).isEqualTo(1);
            assertThat(client.lock("lock").tryAcquire(Duration.ofSeconds(20)))
                    .as("free")
                    .isNotNull();
            assertThat(client.sessionId()).isEqualTo(session);
            held.release();
        }
    }

    private static Throwable overflow(Runnable call) {
        try {
            return descend(call, 0);
        } catch (StackOverflowError e) {
            return e;
        }
    }

    private static Throwable descend(Runnable call, int depth) {
        if (depth < 0) {
            return null; // the stack cannot be that deep
        }
        if (depth % 32 == 0) {
            call.run();
        }
        Throwable deeper = descend(call, depth + 1);
        return deeper == null ? new AssertionError("returned from " + depth) : deeper;
    }

    // ---- exhausted pools ------------------------------------------------------------------------

    /** The pool does not replace blocked threads. All waits must continue, and each grant must have its owner. */
    @Test
    void waits_inAPoolThatGrowsNoMore_areAllGranted() throws Exception {
        ForkJoinPool small = new ForkJoinPool(
                2, ForkJoinPool.defaultForkJoinWorkerThreadFactory, null, false, 2, 3, 2, null, 1, TimeUnit.MINUTES);
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().connect()) {
            SharedLock lock = client.lock("lock");
            LockHandle first = lock.acquire();
            AtomicInteger granted = new AtomicInteger();
            List<ForkJoinTask<?>> tasks = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                tasks.add(small.submit(() -> {
                    lock.lock();
                    try {
                        granted.incrementAndGet();
                    } finally {
                        lock.unlock();
                    }
                }));
            }
            cluster.await(() -> cluster.waiters("lock") >= 2);
            first.release();
            for (ForkJoinTask<?> task : tasks) {
                task.get(20, TimeUnit.SECONDS);
            }
            assertThat(granted).hasValue(20);
            assertThat(cluster.isLocked("lock")).isFalse();
        } finally {
            small.shutdownNow();
        }
    }

    // ---- interrupts -----------------------------------------------------------------------------

    @Test
    void interruptStorm_leavesNothingHeld_andNobodyWaiting() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().connect()) {
            SharedLock lock = client.lock("lock");
            SharedQueue<String> queue = client.queue("queue", String.class);
            AtomicInteger taken = new AtomicInteger();
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                Thread thread = new Thread(() -> {
                    for (int turn = 0; turn < 200; turn++) {
                        try {
                            lock.acquire().close();
                            queue.put("item");
                            queue.take();
                            taken.incrementAndGet();
                        } catch (InterruptedException e) {
                            // expected
                        }
                    }
                });
                threads.add(thread);
                thread.start();
            }
            while (threads.stream().anyMatch(Thread::isAlive)) {
                threads.forEach(Thread::interrupt);
                threads.get(0).join(1);
            }
            assertThat(lock.tryAcquire(Duration.ofSeconds(20))).isNotNull();
            assertThat(cluster.waiters("lock")).isZero();
            assertThat(cluster.waiters("queue")).isZero();
        }
    }

    // ---- errors in code of the application ------------------------------------------------------

    @Test
    void errorInACodec_endsTheFuture_andCarriesTheItem() {
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().connect()) {
            Codec<String> faulty = Codecs.mapping(Codecs.of(String.class), item -> item, item -> {
                throw new AssertionError("of the application");
            });
            SharedQueue<String> queue = client.queue("queue", faulty, QueueOptions.DEFAULT);
            CompletableFuture<String> item = queue.takeAsync();
            ignore(queue.putAsync("item"));
            assertThatThrownBy(() -> item.get(20, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(DecodingException.class)
                    .cause()
                    .satisfies(error ->
                            assertThat(((DecodingException) error).raw()).hasSize(1));
        }
    }

    @Test
    void errorInAFunction_endsItsFuture() {
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().connect()) {
            CompletableFuture<Long> updated = counter(client).updateAsync(old -> {
                throw new AssertionError("of the program");
            });
            assertThatThrownBy(() -> updated.get(20, TimeUnit.SECONDS)).hasCauseInstanceOf(AssertionError.class);
        }
    }
}
