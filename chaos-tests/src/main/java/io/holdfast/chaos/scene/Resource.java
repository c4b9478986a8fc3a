// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import io.holdfast.chaos.model.Effect;
import io.holdfast.chaos.model.ResourceKind;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.election.ElectionInfo;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.event.EventInfo;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.inspect.WaiterList;
import io.holdfast.client.latch.LatchInfo;
import io.holdfast.client.latch.SharedLatch;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockInfo;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.QueueInfo;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.semaphore.SemaphoreInfo;
import io.holdfast.client.semaphore.SharedSemaphore;
import java.util.concurrent.Future;

/** Object of any {@link ResourceKind}, as one client uses it. A grant is the result of an acquire or of a wait. */
interface Resource {
    /** Returns the state as the model prints it. */
    String read();

    Call acquire(Effect effect);

    Call release(Object grant);

    default Future<?> await(Effect effect) {
        return acquire(effect).async().get();
    }

    default Call expire(Object grant) {
        throw new IllegalStateException(this + " has no timer");
    }

    default void forceRelease() {
        throw new IllegalStateException(this + " has no forced release");
    }

    static Resource open(ResourceKind kind, HoldfastClient client, String name) {
        return switch (kind) {
            case LOCK -> new OfLock(client.lock(name));
            case RLOCK -> new OfLock(client.rlock(name));
            case KEY -> new OfLock(client.locks(name).get("key"));
            case WRITE_LOCK -> new OfLock(client.readWriteLock(name).writeLock());
            case ELECTION -> new OfElection(client.election(name));
            case SEMAPHORE -> new OfSemaphore(client.semaphore(name, 1));
            case QUEUE -> new OfQueue(client.queue(name, Long.class));
            case FULL_QUEUE, JOINED_QUEUE ->
                new OfRoom(
                        client.queue(name, Long.class, QueueOptions.DEFAULT.maxsize(1)),
                        kind == ResourceKind.JOINED_QUEUE);
            case EVENT -> new OfEvent(client.event(name));
            case LATCH -> new OfLatch(client.latch(name, 1));
        };
    }

    private static String state(long free, WaiterList waiters) {
        return "free=" + free + " waiters=" + waiters.total();
    }

    /** Lock, for which each request is another owner. */
    record OfLock(SharedMutex lock) implements Resource {
        @Override
        public String read() {
            LockInfo info = lock.inspect();
            return state(info.held() ? 0 : 1, info.waiters());
        }

        @Override
        public Call acquire(Effect effect) {
            SharedMutex owned = lock instanceof SharedRLock reentrant ? reentrant.ownedBy(-effect.id()) : lock;
            SharedMutex view = Actor.time(effect).map(owned::withLease).orElse(owned);
            return new Call(view::acquire, view::acquireAsync, () -> view.step().acquire());
        }

        @Override
        public Call release(Object grant) {
            LockHandle handle = (LockHandle) grant;
            return new Call(Call.run(handle::release), handle::releaseAsync, handle::releaseStep);
        }

        @Override
        public Call expire(Object grant) {
            LockHandle handle = (LockHandle) grant;
            return Call.of(Call.run(() -> handle.extendLease(Actor.BRIEF)), () -> handle.extendLeaseAsync(Actor.BRIEF));
        }

        @Override
        public void forceRelease() {
            lock.forceRelease();
        }
    }

    /** Election with single campaigns, whose terms continue in the cluster while their client is suspended. */
    record OfElection(SharedElection<String> election) implements Resource {
        @Override
        public String read() {
            ElectionInfo info = election.inspect();
            return state(info.leader() == null ? 1 : 0, info.candidates());
        }

        @Override
        public Call acquire(Effect effect) {
            return Call.of(() -> election.campaign("candidate"), () -> election.campaignAsync("candidate"));
        }

        @Override
        public Call release(Object grant) {
            Leadership<?> term = (Leadership<?>) grant;
            return Call.of(Call.run(term::resign), term::resignAsync);
        }

        @Override
        public void forceRelease() {
            election.depose();
        }
    }

    record OfSemaphore(SharedSemaphore permits) implements Resource {
        @Override
        public String read() {
            SemaphoreInfo info = permits.inspect();
            return state(info.available(), info.waiters());
        }

        @Override
        public Call acquire(Effect effect) {
            return new Call(
                    permits::tryAcquire,
                    permits::acquireAsync,
                    () -> permits.step().acquire(1));
        }

        @Override
        public Call release(Object grant) {
            return new Call(
                    Call.run(permits::release),
                    permits::releaseAsync,
                    () -> permits.step().release(1));
        }
    }

    record OfQueue(SharedQueue<Long> queue) implements Resource {
        @Override
        public String read() {
            QueueInfo info = queue.inspect();
            return state(info.size(), info.getters());
        }

        @Override
        public Call acquire(Effect effect) {
            return Call.of(queue::receive, queue::receiveAsync);
        }

        @Override
        public Call release(Object grant) {
            Delivery<?> item = (Delivery<?>) grant;
            return new Call(Call.run(item::nack), item::nackAsync, item::nackStep);
        }

        @Override
        public Call expire(Object grant) {
            Delivery<?> item = (Delivery<?>) grant;
            return Call.of(Call.run(() -> item.nack(Actor.BRIEF)), () -> item.nackAsync(Actor.BRIEF));
        }
    }

    /** Room for one item in a queue. */
    record OfRoom(SharedQueue<Long> queue, boolean joins) implements Resource {
        @Override
        public String read() {
            QueueInfo info = queue.inspect();
            return state(1 - info.size(), joins ? info.joiners() : info.putters());
        }

        @Override
        public Call acquire(Effect effect) {
            Long item = effect.id();
            return new Call(
                    () -> queue.add(item),
                    () -> queue.putAsync(item),
                    () -> queue.step().put(item));
        }

        @Override
        public Call release(Object grant) {
            return new Call(
                    Call.run(queue::clear),
                    queue::clearAsync,
                    () -> queue.step().clear());
        }

        @Override
        public Future<?> await(Effect effect) {
            return joins ? queue.joinAsync() : queue.putAsync(effect.id());
        }
    }

    record OfEvent(SharedEvent event) implements Resource {
        @Override
        public String read() {
            EventInfo info = event.inspect();
            return state(info.set() ? 1 : 0, info.waiters());
        }

        @Override
        public Call acquire(Effect effect) {
            return new Call(
                    Call.run(event::clear),
                    event::clearAsync,
                    () -> event.step().clear());
        }

        @Override
        public Call release(Object grant) {
            return new Call(
                    Call.run(event::set), event::setAsync, () -> event.step().set());
        }

        @Override
        public Future<?> await(Effect effect) {
            return event.awaitAsync();
        }
    }

    record OfLatch(SharedLatch latch) implements Resource {
        @Override
        public String read() {
            LatchInfo info = latch.inspect();
            return state(1 - info.count(), info.waiters());
        }

        @Override
        public Call acquire(Effect effect) {
            return new Call(
                    () -> latch.trySetCount(1),
                    () -> latch.trySetCountAsync(1),
                    () -> latch.step().trySetCount(1));
        }

        @Override
        public Call release(Object grant) {
            return new Call(
                    Call.run(latch::countDown),
                    latch::countDownAsync,
                    () -> latch.step().countDown());
        }

        @Override
        public Future<?> await(Effect effect) {
            return latch.awaitAsync();
        }
    }
}
