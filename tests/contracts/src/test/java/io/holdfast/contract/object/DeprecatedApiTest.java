// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.Guard;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.SharedObject;
import io.holdfast.client.StaleAnswer;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.inspect.ArrayInspection;
import io.holdfast.client.inspect.BarrierInspection;
import io.holdfast.client.inspect.ConditionInspection;
import io.holdfast.client.inspect.DictInspection;
import io.holdfast.client.inspect.EventInspection;
import io.holdfast.client.inspect.ListInspection;
import io.holdfast.client.inspect.LockInspection;
import io.holdfast.client.inspect.NamedObject;
import io.holdfast.client.inspect.NamespaceInspection;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.ObjectInspection;
import io.holdfast.client.inspect.ObjectKind;
import io.holdfast.client.inspect.QueueInspection;
import io.holdfast.client.inspect.SemaphoreInspection;
import io.holdfast.client.inspect.ValueInspection;
import io.holdfast.client.inspect.Waiters;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.OnDeadlock;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.client.value.Typecode;
import io.holdfast.contract.Await;
import io.holdfast.contract.OtherThread;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Uses the deprecated types and methods as a program of the first release does. */
// The waits have their own loops, and each test has its own lock.
@SuppressWarnings({"deprecation", "WaitNotInLoop", "LockNotBeforeTry"})
class DeprecatedApiTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private static final Duration SHORT = Duration.ofMillis(20);

    private final HoldfastClient client = shared.client();

    @Test
    void timedAcquire_returnsAHandle_orNullAfterTheTimeout() throws Exception {
        SharedLock lock = client.newLock();
        try (LockHandle held = lock.acquire(SHORT)) {
            assertThat(held.token()).isEqualTo(lock.inspect().token());
            assertThat(lock.acquire(SHORT)).isNull();
            assertThat(lock.acquireAsync(SHORT).get()).isNull();
        }
        try (LockHandle held = lock.acquireAsync(SHORT).get()) {
            assertThat(held.token()).isEqualTo(lock.inspect().token());
        }
    }

    @Test
    void timedWaitsOfACondition_returnTheLastResult() throws Exception {
        SharedLock lock = client.newLock();
        SharedCondition condition = lock.newCondition();
        lock.lock();

        assertThat(condition.awaitUntil(() -> false, SHORT)).isFalse();
        assertThat(condition.awaitUntil(() -> true, SHORT)).isTrue();
        assertThat(condition.<String>awaitFor(() -> null, SHORT)).isNull();
        assertThat(condition.<String>awaitFor(() -> "found", SHORT)).isEqualTo("found");
        lock.unlock();
    }

    @Test
    void awaitUntil_waitsForThePredicate() throws Exception {
        SharedLock lock = client.newLock();
        SharedCondition condition = lock.newCondition();
        AtomicBoolean ready = new AtomicBoolean();
        OtherThread<Boolean> waiter = OtherThread.calls(() -> {
            lock.lock();
            condition.awaitUntil(ready::get);
            lock.unlock();
            return ready.get();
        });
        Await.until(condition::hasWaiters);
        ConditionInspection state = condition.inspect();
        assertThat(state.lock()).isEqualTo(lock.id());

        lock.lock();
        ready.set(true);
        condition.signal();
        lock.unlock();

        assertThat(waiter.result()).isTrue();
    }

    @Test
    void guard_fencesCommands() throws Exception {
        SharedDict<String, Long> dict = client.newDict();
        LockHandle held = client.newLock().acquire();
        Guard guard = held.guard();

        dict.guardedBy(guard).put("a", 1L);
        held.release();

        assertThatThrownBy(() -> dict.guardedBy(guard).put("a", 2L)).isInstanceOf(StaleTokenException.class);
        assertThat(dict.get("a")).isEqualTo(1);
    }

    @Test
    void sharedObject_canBeInspected_stored_andDropped() {
        SharedObject event = client.newEvent();
        SharedList<SharedObject> list = client.newList(SharedObject.class);
        list.add(event);

        ObjectInspection state = list.get(0).inspect();
        ObjectInfo identity = state.object();

        assertThat(identity.id()).isEqualTo(event.id());
        assertThat(identity.kind()).isEqualTo(ObjectKind.EVENT);
        assertThat(client.drop(event)).isTrue();
        assertThat(client.drop(event)).isFalse();
    }

    @Test
    void objectInfo_hasTheIdentity() {
        String name = shared.name() + "/identity";
        long id = client.event(name).id();
        ObjectInfo info = client.inspect(name);
        NamedObject named = client.objects(name).get(0);

        assertThat(List.of(info.id(), info.object().object().id(), named.id())).containsOnly(id);
        assertThat(List.of(info.name(), named.name())).containsOnly(name);
        assertThat(List.of(info.kind(), named.kind())).containsOnly(ObjectKind.EVENT);
        assertThat(info.createdRevision()).isEqualTo(info.object().createdRevision());
        assertThat(info).isInstanceOf(EventInspection.class);
    }

    @Test
    void collections_reportTheirSizes() throws Exception {
        SharedDict<String, Long> dict = client.newDict();
        SharedList<String> list = client.newList();
        SharedQueue<String> queue = client.newQueue();
        dict.put("a", 1L);
        list.addAll(List.of("a", "b"));
        queue.putAll(List.of("a", "b", "c"));

        DictInspection ofDict = dict.inspect();
        ListInspection ofList = list.inspect();
        assertThat(dict.sizeAsync().get()).isEqualTo(ofDict.size()).isEqualTo(1);
        assertThat(list.sizeAsync().get()).isEqualTo(ofList.size()).isEqualTo(2);
        assertThat(queue.sizeAsync().get()).isEqualTo(3);
        Await.until(() -> {
            StaleAnswer<Long> answer = dict.stale().size();
            return answer.value() == 1;
        });
    }

    @Test
    void lockInspection_hasTheWaiters() throws Exception {
        SharedLock lock = client.newLock();
        LockHandle held = lock.acquire();
        CompletableFuture<LockHandle> next = lock.acquireAsync();
        Await.until(lock::hasQueuedThreads);

        LockInspection state = lock.inspect();
        Waiters waiters = state.waiters();
        Waiters.Waiter first = waiters.first().get(0);

        assertThat(state.token()).isEqualTo(held.token());
        assertThat(state.onDeadlock()).isSameAs(OnDeadlock.WAIT);
        assertThat(first.owner().session()).isEqualTo(client.sessionId());
        held.release();
        next.get().release();
    }

    @Test
    void inspections_haveTheConsumersAndTheHolders() throws Exception {
        SharedQueue<String> queue = client.newQueue();
        queue.put("a");
        queue.receive();
        SharedSemaphore semaphore = client.newSemaphore(3);
        semaphore.acquire(2);

        QueueInspection ofQueue = queue.inspect();
        QueueInspection.Consumer consumer = ofQueue.consumers().get(0);
        SemaphoreInspection ofSemaphore = semaphore.inspect();
        SemaphoreInspection.Holder holder = ofSemaphore.holders().get(0);

        assertThat(ofQueue.state()).isSameAs(QueueInspection.State.OPEN);
        assertThat(consumer.deliveries()).isEqualTo(1);
        assertThat(holder.permits()).isEqualTo(2);
    }

    @Test
    void inspections_ofTheOtherKinds_haveTheirState() {
        ArrayInspection array = client.newArray(Typecode.INT8, 4).inspect();
        BarrierInspection barrier = client.newBarrier(3).inspect();
        NamespaceInspection namespace = client.newNamespace().inspect();
        ValueInspection value = client.newValue(Typecode.INT64, 7L).inspect();

        assertThat(array.length()).isEqualTo(4);
        assertThat(barrier.parties()).isEqualTo(3);
        assertThat(namespace.size()).isZero();
        assertThat(value.value()).isEqualTo(7L);
    }
}
