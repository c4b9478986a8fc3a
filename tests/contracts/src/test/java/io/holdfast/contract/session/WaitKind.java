// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.session;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.barrier.SharedBarrier;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.latch.SharedLatch;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockInfo;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.contract.OtherThread.Action;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/** The kinds of waits. Each prepares an object for which one client must wait, and which another client observes. */
enum WaitKind {
    LOCK,
    RLOCK,
    UNOWNED_LOCK,
    CONDITION_OF_LOCK,
    CONDITION_OF_RLOCK,
    CONDITION_OF_UNOWNED_LOCK,
    SEMAPHORE,
    TAKE,
    RECEIVE,
    PUT,
    JOIN,
    EVENT,
    LATCH,
    BARRIER;

    interface Blocking {
        Object await(Duration timeout) throws Exception;
    }

    /**
     * A wait that has not begun.
     *
     * @param grant lets the wait succeed
     * @param inClient returns what the waiting client reports to have, from the result of the wait, which is null after
     *     a failure: a token, a count, or 0 for nothing
     * @param inCluster returns the same according to the cluster
     */
    record Wait(
            Blocking blocking,
            Function<Duration, CompletableFuture<?>> async,
            LongSupplier waiters,
            Action grant,
            ToLongFunction<Object> inClient,
            LongSupplier inCluster) {}

    boolean isCondition() {
        return this == CONDITION_OF_LOCK || this == CONDITION_OF_RLOCK || this == CONDITION_OF_UNOWNED_LOCK;
    }

    /** Returns whether a successful wait leaves something in the cluster. */
    boolean grantsSomething() {
        return this != JOIN && this != EVENT && this != LATCH && this != BARRIER;
    }

    Wait prepare(HoldfastClient mine, HoldfastClient other, String name) throws Exception {
        return switch (this) {
            case LOCK, RLOCK, UNOWNED_LOCK -> lock(mutex(mine, name), mutex(other, name));
            case CONDITION_OF_LOCK, CONDITION_OF_RLOCK, CONDITION_OF_UNOWNED_LOCK ->
                condition(mutex(mine, name + "/lock"), mutex(other, name + "/lock"), name);
            case SEMAPHORE -> semaphore(mine.semaphore(name, 1), other.semaphore(name, 1));
            case TAKE -> take(queue(mine, name), queue(other, name));
            case RECEIVE -> receive(queue(mine, name), queue(other, name));
            case PUT -> put(queue(mine, name), queue(other, name));
            case JOIN -> join(queue(mine, name), queue(other, name));
            case EVENT -> event(mine.event(name), other.event(name));
            case LATCH -> latch(mine.latch(name, 1), other.latch(name, 1));
            case BARRIER -> barrier(mine.barrier(name, 2), other.barrier(name, 2));
        };
    }

    SharedMutex mutex(HoldfastClient client, String name) {
        return switch (this) {
            case RLOCK, CONDITION_OF_RLOCK -> client.rlock(name).ownedBy(7);
            case UNOWNED_LOCK, CONDITION_OF_UNOWNED_LOCK -> client.lock(name, LockOptions.DEFAULT.ownedByNobody());
            default -> client.lock(name);
        };
    }

    private static SharedQueue<String> queue(HoldfastClient client, String name) {
        return client.queue(name, String.class, QueueOptions.DEFAULT.maxsize(1));
    }

    private static Wait lock(SharedMutex mine, SharedMutex other) throws InterruptedException {
        LockHandle blocker = other.acquire();
        return new Wait(
                mine::tryAcquire,
                mine::tryAcquireAsync,
                other::getQueueLength,
                blocker::release,
                result -> tokenInClient(mine, (LockHandle) result),
                () -> tokenInCluster(other));
    }

    private static Wait condition(SharedMutex mine, SharedMutex other, String name) throws InterruptedException {
        SharedCondition waiting = mine.condition(name);
        SharedCondition signalling = other.condition(name);
        LockHandle held = mine.acquire();
        if (mine instanceof SharedRLock) {
            mine.lock(); // a second hold
        }
        Action signal = () -> {
            LockHandle signaller = other.acquire();
            signalling.signal();
            signaller.release();
        };
        return new Wait(
                waiting::await,
                waiting::awaitAsync,
                signalling::getWaitQueueLength,
                signal,
                result -> tokenInClient(mine, held),
                () -> tokenInCluster(other));
    }

    /** Returns -1 if the lock and its handle disagree. */
    private static long tokenInClient(SharedMutex lock, LockHandle handle) {
        boolean isHeld = handle != null && handle.isHeld();
        if (lock instanceof SharedRLock reentrant && reentrant.isHeldByCurrentThread() != isHeld) {
            return -1;
        }
        return isHeld ? handle.token() : 0;
    }

    private static long tokenInCluster(SharedMutex lock) {
        LockInfo info = lock.inspect();
        return info.held() ? info.token() : 0;
    }

    private static long count(Object result) {
        return result == null || result.equals(false) ? 0 : 1;
    }

    private static Wait semaphore(SharedSemaphore mine, SharedSemaphore other) throws InterruptedException {
        other.acquire();
        return new Wait(
                timeout -> mine.tryAcquire(1, timeout),
                timeout -> mine.tryAcquireAsync(1, timeout),
                other::getQueueLength,
                other::release,
                WaitKind::count,
                () -> 1 - other.availablePermits());
    }

    private static Wait take(SharedQueue<String> mine, SharedQueue<String> other) {
        return new Wait(
                mine::poll,
                mine::pollAsync,
                () -> other.inspect().getters().total(),
                () -> other.put("item"),
                WaitKind::count,
                () -> other.inspect().unfinished() - other.size());
    }

    private static Wait receive(SharedQueue<String> mine, SharedQueue<String> other) {
        return new Wait(
                mine::receive,
                mine::receiveAsync,
                () -> other.inspect().getters().total(),
                () -> other.put("item"),
                WaitKind::count,
                () -> other.inspect().delivered());
    }

    private static Wait put(SharedQueue<String> mine, SharedQueue<String> other) {
        other.add("blocker");
        return new Wait(
                timeout -> mine.offer("item", timeout),
                timeout -> mine.offerAsync("item", timeout),
                () -> other.inspect().putters().total(),
                other::take,
                WaitKind::count,
                other::size);
    }

    private static Wait join(SharedQueue<String> mine, SharedQueue<String> other) throws InterruptedException {
        other.add("task");
        other.take();
        return observing(
                mine::join, mine::joinAsync, () -> other.inspect().joiners().total(), other::taskDone);
    }

    private static Wait event(SharedEvent mine, SharedEvent other) {
        return observing(
                mine::await, mine::awaitAsync, () -> other.inspect().waiters().total(), other::set);
    }

    private static Wait latch(SharedLatch mine, SharedLatch other) {
        return observing(
                mine::await, mine::awaitAsync, () -> other.inspect().waiters().total(), other::countDown);
    }

    private static Wait barrier(SharedBarrier mine, SharedBarrier other) {
        return observing(mine::await, mine::awaitAsync, other::getNumberWaiting, other::await);
    }

    private static Wait observing(
            Blocking blocking, Function<Duration, CompletableFuture<?>> async, LongSupplier waiters, Action grant) {
        return new Wait(blocking, async, waiters, grant, result -> 0, () -> 0);
    }
}
