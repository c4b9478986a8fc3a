// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.array.ArraySteps;
import io.holdfast.client.dict.DictSteps;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.WouldWaitException;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.latch.LatchSteps;
import io.holdfast.client.list.ListSteps;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.namespace.NamespaceSteps;
import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.client.step.Precondition;
import io.holdfast.client.step.Step;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.client.transaction.TransactionResult;
import io.holdfast.client.value.Typecode;
import io.holdfast.client.value.ValueSteps;
import io.holdfast.contract.Await;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the steps of each kind, and what the client records about grants that steps begin or end. */
class StepsTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private static final Duration LONG = Duration.ofHours(1);

    private final HoldfastClient client = shared.client();
    private final SharedDict<String, Long> dict = client.dict(shared.name(), String.class, Long.class);
    private final List<Step<?>> steps = new ArrayList<>();
    private final List<Object> expected = new ArrayList<>();

    private <T> void expect(Step<T> step, T result) {
        steps.add(step);
        expected.add(result);
    }

    /** Commits the expected steps as one transaction, and compares their results. */
    private void verify(Precondition... before) {
        TransactionResult result = client.transaction().when(before).then(steps).commit();
        assertThat(result.succeeded()).isTrue();
        assertThat(steps.stream().<Object>map(result::get).toList()).isEqualTo(expected);
        steps.clear();
        expected.clear();
    }

    private TransactionResult commit(Step<?>... all) {
        return client.transaction().then(all).commit();
    }

    private <T> T resultOf(Step<T> step) {
        return commit(step).get(step);
    }

    @Test
    void dicts() {
        for (DictSteps<String, Long> of : List.of(
                dict.step(), client.sortedDict(shared.name(), Long.class).step())) {
            expect(of.put("a", 1L), null);
            expect(of.put("a", 2L), 1L);
            expect(of.put("a", 3L).withoutResult(), null);
            expect(of.putIfAbsent("a", 9L), 3L);
            expect(of.replace("a", 4L), 3L);
            expect(of.replace("a", 9L, 5L), false);
            expect(of.replace("a", 4L, 5L), true);
            expect(of.update(Map.of("b", 1L, "c", 2L)), null);
            expect(of.get("a"), 5L);
            expect(of.remove("a"), 5L);
            expect(of.remove("b", 1L), true);
            expect(of.containsKey("b"), false);
            expect(of.revision("b"), null);
            expect(of.size(), 1L);
            expect(of.clear(), null);
            expect(of.get("c"), null);
            verify();
        }
    }

    @Test
    void valueAndArray() {
        ValueSteps<Long> value = client.value(shared.name(), Typecode.INT64, 1L).step();
        ArraySteps<Double> array =
                client.array(shared.name(), Typecode.FLOAT32, List.of(0.1, 0.0)).step();
        expect(value.addAndGet(2L), 3L);
        expect(value.getAndAdd(1L), 3L);
        expect(value.compareAndSet(4L, 5L), true);
        expect(value.getAndSet(6L), 5L);
        expect(value.set(7L), null);
        expect(value.get(), 7L);
        expect(array.addAndGet(1, 2.0), 2.0);
        expect(array.getAndAdd(1, 1.0), 2.0);
        expect(array.compareAndSet(1, 3.0, 4.0), true);
        expect(array.getAndSet(1, 5.0), 4.0);
        expect(array.set(1, 6.0), null);
        expect(array.get(1), 6.0);
        verify(value.get().isEqualTo(1L), array.get(0).isEqualTo(0.1));
    }

    @Test
    void listAndNamespace() {
        ListSteps<String> list = client.list(shared.name(), String.class).step();
        NamespaceSteps namespace = client.namespace(shared.name()).step();
        long version = resultOf(list.version());
        expect(list.add("b"), true);
        expect(list.add(0, "a"), null);
        expect(list.addAll(List.of("c", "d")), true);
        expect(list.set(1, "B"), "b");
        expect(list.pop(-1), "d");
        expect(list.at(1), "B");
        expect(list.size(), 3L);
        expect(namespace.set("x", "one"), null);
        expect(namespace.set("y", 2L), null);
        expect(namespace.get("x"), "one");
        expect(namespace.get("y", Long.class), 2L);
        expect(namespace.delete("y"), true);
        expect(namespace.delete("y"), false);
        expect(namespace.contains("y"), false);
        expect(namespace.get("y"), null);
        verify(list.version().isEqualTo(version), namespace.get("x").isAbsent());

        expect(list.clear(), null);
        expect(list.size(), 0L);
        verify(
                list.version().isGreaterThan(version),
                list.at(-1).isEqualTo("c"),
                namespace.get("x").isEqualTo("one"));
    }

    @Test
    void eventAndLatch() throws Exception {
        SharedEvent event = client.event(shared.name());
        LatchSteps latch = client.latch(shared.name(), 1).step();
        CompletableFuture<?> waiter = event.awaitAsync();
        Await.until(() -> event.inspect().waiters().total() == 1);
        expect(event.step().set(), null);
        expect(event.step().isSet(), true);
        expect(event.step().clear(), null);
        expect(latch.trySetCount(3), false);
        expect(latch.countDown(), null);
        expect(latch.trySetCount(3), true);
        expect(latch.getCount(), 3L);
        verify(event.step().isSet().isEqualTo(false), latch.getCount().isEqualTo(1L));

        waiter.get();
        assertThat(event.isSet()).isFalse();
    }

    @Test
    void queue_withDelays() throws Exception {
        SharedQueue<String> queue = client.queue(shared.name(), String.class);
        long ticket = resultOf(queue.step().putDelayed("later", LONG));
        expect(queue.step().put("a"), null);
        expect(queue.step().putAll(List.of("b", "c")), null);
        expect(queue.delayedBy(LONG).step().put("delayed"), null);
        expect(queue.step().cancelDelayed(ticket), true);
        expect(queue.step().cancelDelayed(ticket), false);
        expect(queue.step().size(), 3L);
        verify(queue.step().size().isEqualTo(0L));

        commit(queue.receive().nackStep(LONG), queue.receive().nackStep());

        assertThat(queue.delayedCount()).isEqualTo(2);
        assertThat(queue.take()).isEqualTo("b");
        commit(queue.step().taskDone(), queue.step().clear());
        assertThat(queue.join(Duration.ZERO)).isTrue();
    }

    @Test
    void views_keepTheirTimeToLiveAndTheirBinding() throws Exception {
        try (HoldfastClient brief = shared.cluster().connect(builder -> builder.clientName("brief"))) {
            SharedDict<String, Long> own = brief.dict(dict.name(), String.class, Long.class);
            brief.transaction()
                    .then(own.step().put("plain", 1L))
                    .then(own.boundToSession().step().put("bound", 1L))
                    .then(own.expiringAfter(Duration.ofMillis(1)).step().put("expiring", 1L))
                    .commit();

            Await.until(() -> !dict.containsKey("expiring"));
            assertThat(dict.keySet()).containsExactly("plain", "bound");
        }
        Await.until(() -> !dict.containsKey("bound"));
        assertThat(dict.keySet()).containsExactly("plain");
    }

    @Test
    void acknowledgement_takesEffectWithItsWrite_orLeavesTheDeliveryOpen() throws Exception {
        SharedQueue<String> jobs = client.queue(shared.name(), String.class);
        jobs.put("job");
        Delivery<String> delivery = jobs.receive();
        Step<Long> write = dict.step().put("job", 1L);
        Step<String> refused = client.list(shared.name(), String.class).step().pop(0);

        assertThatThrownBy(() -> commit(delivery.ackStep(), write, refused))
                .isInstanceOf(IndexOutOfBoundsException.class);
        assertThatThrownBy(() -> commit(delivery.ackStep(), delivery.nackStep()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(jobs.join(Duration.ZERO)).isFalse();
        Transaction once = client.transaction()
                .when(dict.step().get("job").isAbsent())
                .then(delivery.ackStep(), write)
                .otherwise(delivery.nackStep());
        once.commit();

        assertThat(jobs.join(Duration.ZERO)).isTrue();
        assertThat(dict.get("job")).isEqualTo(1L);
        assertThatThrownBy(delivery::ack).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(once.commitAsync()::join).hasCauseInstanceOf(IllegalStateException.class);
    }

    @Test
    void permits_moveWithTheTransaction() {
        SharedSemaphore from = client.semaphore(shared.name(), 2);
        SharedSemaphore to = client.semaphore(shared.name(), 1);
        commit(from.step().acquire(2));

        assertThatThrownBy(() -> commit(from.step().release(2), to.step().acquire(2)))
                .isInstanceOf(WouldWaitException.class);
        assertThat(from.availablePermits()).isZero();
        commit(from.step().release(2), to.step().acquire(1));

        assertThat(from.availablePermits()).isEqualTo(2);
        assertThat(to.availablePermits()).isZero();
        to.release();
        assertThat(to.availablePermits()).isEqualTo(1);
    }

    @Test
    void lock_isAcquiredAndReleasedByStepsOrSingleCalls() {
        SharedRLock lock = client.rlock(shared.name());
        LockHandle held = resultOf(lock.step().acquire());
        commit(lock.step().acquire().withoutResult());
        assertThat(lock.getHoldCount()).isEqualTo(2);
        lock.unlock();
        Transaction writeAndRelease = client.transaction()
                .when(dict.step().get("ready").isPresent())
                .then(dict.guardedBy(held).step().put("k", 1L), held.releaseStep());

        writeAndRelease.commit();
        assertThat(held.isHeld()).isTrue();
        dict.put("ready", 1L);
        writeAndRelease.commit();

        assertThat(lock.getHoldCount()).isZero();
        assertThat(lock.isLocked()).isFalse();
        assertThat(dict.get("k")).isEqualTo(1L);
    }

    @Test
    void releaseOfALostLock_refusesTheTransaction() throws Exception {
        SharedRLock lock = client.rlock(shared.name());
        LockHandle held = lock.acquire();
        lock.forceRelease();

        assertThatThrownBy(() -> commit(dict.step().put("k", 1L), held.releaseStep()))
                .isInstanceOf(LeaseLostException.class);

        assertThat(dict.size()).isZero();
        assertThat(lock.getHoldCount()).isZero();
    }
}
