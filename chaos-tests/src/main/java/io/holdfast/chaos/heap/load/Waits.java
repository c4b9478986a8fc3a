// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.barrier.SharedBarrier;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.inspect.WaiterList;
import io.holdfast.client.latch.SharedLatch;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.queue.QueueInfo;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.semaphore.SharedSemaphore;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;

/** The ways to wait of all kinds, for the loads with thousands of waits. */
public final class Waits {
    /** Maximum number of parties of a barrier, so that it never opens. */
    private static final int NEVER_ENOUGH = 100_000;

    /** Tag of the owner that holds an RLock. */
    private static final long HOLDER = -1;

    static final WaitKind EVENT = new WaitKind(
            "EVENT",
            SharedEvent.class,
            (holder, name) -> holder.event(name),
            (client, name) -> {
                SharedEvent event = client.event(name);
                return number -> event.awaitAsync();
            },
            (client, name) -> client.event(name).inspect().waiters().total(),
            (client, name) -> client.event(name).set());

    @SuppressWarnings("WaitNotInLoop") // there are no spurious wake-ups
    private static final List<WaitKind> ALL = List.of(
            new WaitKind(
                    "BARRIER",
                    SharedBarrier.class,
                    (holder, name) -> barrier(holder, name),
                    (client, name) -> {
                        SharedBarrier barrier = barrier(client, name);
                        return number -> barrier.awaitAsync();
                    },
                    (client, name) -> barrier(client, name).getNumberWaiting(),
                    (client, name) -> barrier(client, name).reset()),
            new WaitKind(
                    "CONDITION",
                    SharedCondition.class,
                    (holder, name) -> lockOf(holder, name).condition(name),
                    (client, name) -> {
                        SharedMutex lock = lockOf(client, name);
                        SharedCondition condition = lock.condition(name);
                        return number -> {
                            lock.acquire(); // the wait releases it
                            return condition.awaitAsync().thenRun(lock::unlock); // for the next one
                        };
                    },
                    (client, name) -> {
                        SharedMutex lock = lockOf(client, name);
                        return (long) lock.condition(name).getWaitQueueLength() + lock.getQueueLength();
                    },
                    (client, name) -> {
                        try (LockHandle held = lockOf(client, name).acquire()) {
                            held.lock().condition(name).signalAll();
                        }
                    }),
            new WaitKind(
                    "ELECTION",
                    SharedElection.class,
                    (holder, name) -> holder.election(name).campaign("holder"),
                    (client, name) -> {
                        SharedElection<String> election = client.election(name);
                        return number -> election.campaignAsync("candidate " + number);
                    },
                    (client, name) ->
                            client.election(name).inspect().candidates().total(),
                    HoldfastClient::delete),
            EVENT,
            new WaitKind(
                    "LATCH",
                    SharedLatch.class,
                    (holder, name) -> holder.latch(name, 1),
                    (client, name) -> {
                        SharedLatch latch = client.latch(name, 1);
                        return number -> latch.awaitAsync();
                    },
                    (client, name) -> client.latch(name, 1).inspect().waiters().total(),
                    (client, name) -> client.latch(name, 1).countDown()),
            new WaitKind(
                    "LOCK",
                    SharedLock.class,
                    (holder, name) -> holder.lock(name).acquire(),
                    (client, name) -> {
                        SharedLock lock = client.lock(name);
                        return number -> lock.acquireAsync();
                    },
                    (client, name) -> client.lock(name).getQueueLength(),
                    HoldfastClient::delete),
            new WaitKind(
                    "QUEUE_TAKE",
                    SharedQueue.class,
                    (holder, name) -> queue(holder, name),
                    queueWaits(SharedQueue::takeAsync),
                    queueWaiters(QueueInfo::getters),
                    Waits::shutDownQueue),
            new WaitKind(
                    "QUEUE_PUT",
                    SharedQueue.class,
                    Waits::fillQueue,
                    queueWaits(queue -> queue.putAsync(new byte[1])),
                    queueWaiters(QueueInfo::putters),
                    Waits::shutDownQueue),
            new WaitKind(
                    "QUEUE_JOIN",
                    SharedQueue.class,
                    Waits::fillQueue,
                    queueWaits(SharedQueue::joinAsync),
                    queueWaiters(QueueInfo::joiners),
                    Waits::shutDownQueue),
            new WaitKind(
                    "RLOCK",
                    SharedRLock.class,
                    (holder, name) -> holder.rlock(name).ownedBy(HOLDER).acquire(),
                    (client, name) -> {
                        SharedRLock lock = client.rlock(name);
                        return number -> lock.ownedBy(HOLDER - (1L + number)).acquireAsync();
                    },
                    (client, name) -> client.rlock(name).getQueueLength(),
                    HoldfastClient::delete),
            new WaitKind(
                    "SEMAPHORE",
                    SharedSemaphore.class,
                    (holder, name) -> holder.semaphore(name, 0),
                    (client, name) -> {
                        SharedSemaphore semaphore = client.semaphore(name, 0);
                        return number -> semaphore.acquireAsync();
                    },
                    (client, name) -> client.semaphore(name, 0).getQueueLength(),
                    (client, name) -> {
                        SharedSemaphore semaphore = client.semaphore(name, 0);
                        semaphore.release(semaphore.getQueueLength());
                    }));

    private Waits() {}

    public static List<WaitKind> all() {
        return ALL;
    }

    private static SharedBarrier barrier(HoldfastClient client, String name) {
        return client.barrier(name, NEVER_ENOUGH);
    }

    private static SharedMutex lockOf(HoldfastClient client, String condition) {
        return client.lock(condition + "/lock");
    }

    private static SharedQueue<byte[]> queue(HoldfastClient client, String name) {
        return client.queue(name, byte[].class, QueueOptions.DEFAULT.maxsize(1));
    }

    private static void fillQueue(HoldfastClient holder, String name) throws InterruptedException {
        queue(holder, name).put(new byte[1]);
    }

    private static WaitKind.Opening queueWaits(Function<SharedQueue<byte[]>, CompletableFuture<?>> wait) {
        return (client, name) -> {
            SharedQueue<byte[]> queue = queue(client, name);
            return number -> wait.apply(queue);
        };
    }

    private static ToLongBiFunction<HoldfastClient, String> queueWaiters(Function<QueueInfo, WaiterList> waiters) {
        return (client, name) -> waiters.apply(queue(client, name).inspect()).total();
    }

    private static void shutDownQueue(HoldfastClient client, String name) {
        queue(client, name).shutdownNow();
    }
}
