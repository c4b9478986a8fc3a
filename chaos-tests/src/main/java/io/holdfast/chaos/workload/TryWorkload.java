// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.inspect.OwnerInfo;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.semaphore.SemaphoreInfo;
import io.holdfast.client.semaphore.SharedSemaphore;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Base of the workloads that try for one mutex, release it, and read its holder, with hardly any pause. The first
 * argument of each call is the number of the client: {@code p2.0} has the number 120.
 */
abstract class TryWorkload<T> implements ScenarioWorkload {
    private static final int CALLS_PER_STEP = 20;
    private static final int LONGEST_TIMEOUT_MILLIS = 300;
    private static final int LONGEST_PAUSE_MILLIS = 5;

    private final OpenObjects<T> mutexes = new OpenObjects<>(this::open);

    abstract T open(HoldfastClient client, String name);

    abstract boolean tryAcquire(T mutex, long millis) throws Exception;

    abstract void release(T mutex);

    abstract Optional<OwnerInfo> holder(T mutex);

    @Override
    public String description() {
        return "Tries for a mutex with and without a timeout, and reads its holder.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("acquire", "poll", "release", "holder");
    }

    @Override
    public void step(Worker worker) {
        Recorded<T> mutex = mutexes.get(worker, "mutex");
        long client = number(worker.recorder().worker());
        for (int i = 0; i < CALLS_PER_STEP; i++) {
            if (worker.oneIn(4)) {
                audit(worker);
            } else if (attempt(worker, mutex, client)) {
                Await.pause(worker.choose(LONGEST_PAUSE_MILLIS));
                mutex.run("release", this::release, client);
            }
            Await.pause(worker.choose(LONGEST_PAUSE_MILLIS));
        }
    }

    private boolean attempt(Worker worker, Recorded<T> mutex, long client) {
        if (worker.oneIn(3)) { // a refusal without a timeout is a result: it proves that the mutex was held
            return mutex.attempt(
                            "poll", object -> Optional.of(worker.interruptibly(() -> tryAcquire(object, 0))), client)
                    .orElse(false);
        }
        long millis = 1L + worker.choose(LONGEST_TIMEOUT_MILLIS);
        return mutex.succeeds("acquire", object -> worker.interruptibly(() -> tryAcquire(object, millis)), client);
    }

    @Override
    public void audit(Worker worker) {
        mutexes.get(worker, "mutex")
                .call(
                        "holder",
                        mutex -> holder(mutex)
                                .map(owner -> number(owner.clientName()))
                                .orElse(0L));
    }

    private static long number(String clientOrWorker) {
        return Long.parseLong("1" + clientOrWorker.replaceAll("\\D", "")); // never 0, which means free
    }

    /** Tries for a Lock. */
    static class TryLockWorkload extends TryWorkload<SharedMutex> {
        @Override
        SharedMutex open(HoldfastClient client, String name) {
            return client.lock(name);
        }

        @Override
        boolean tryAcquire(SharedMutex lock, long millis) throws Exception {
            return lock.tryLock(millis, TimeUnit.MILLISECONDS);
        }

        @Override
        void release(SharedMutex lock) {
            lock.unlock();
        }

        @Override
        Optional<OwnerInfo> holder(SharedMutex lock) {
            return Optional.ofNullable(lock.inspect().holder());
        }
    }

    /** Tries for an RLock. */
    static final class TryRLockWorkload extends TryLockWorkload {
        @Override
        SharedMutex open(HoldfastClient client, String name) {
            return client.rlock(name);
        }
    }

    /** Tries for the only permit of a semaphore. */
    static final class TrySemaphoreWorkload extends TryWorkload<SharedSemaphore> {
        @Override
        SharedSemaphore open(HoldfastClient client, String name) {
            return client.semaphore(name, 1);
        }

        @Override
        boolean tryAcquire(SharedSemaphore semaphore, long millis) throws InterruptedException {
            return semaphore.tryAcquire(millis, TimeUnit.MILLISECONDS);
        }

        @Override
        void release(SharedSemaphore semaphore) {
            semaphore.release();
        }

        @Override
        Optional<OwnerInfo> holder(SharedSemaphore semaphore) {
            return semaphore.inspect().holders().stream()
                    .map(SemaphoreInfo.Holder::owner)
                    .findFirst();
        }
    }

    /** Breaks the rule on purpose: the cluster may grant the lock after the try has failed. */
    static final class TryImpatientWorkload extends TryLockWorkload {
        @Override
        public String description() {
            return "Tries for a lock, and gives up by its own clock. The control of `chaos tries`.";
        }

        @Override
        boolean tryAcquire(SharedMutex lock, long millis) throws Exception {
            if (millis == 0) {
                return super.tryAcquire(lock, 0);
            }
            CompletableFuture<LockHandle> acquiring = ((SharedLock) lock).acquireAsync();
            try {
                acquiring.get(millis, TimeUnit.MILLISECONDS);
                return true;
            } catch (TimeoutException | InterruptedException e) {
                return !acquiring.cancel(false);
            }
        }
    }
}
