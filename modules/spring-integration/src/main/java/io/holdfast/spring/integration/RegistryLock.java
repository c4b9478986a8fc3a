// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.integration;

import io.holdfast.client.lock.SharedMutex;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** Lock of one key of a registry. It has no state, so all instances for a key are the same lock. */
class RegistryLock implements Lock {
    private final Holds holds;
    private final String key;

    RegistryLock(Holds holds, Object key) {
        this.holds = holds;
        this.key = Holds.key(key);
    }

    @Override
    public final void lock() {
        acquire(null);
    }

    final void acquire(@Nullable Duration lease) {
        holds.acquire(key, lease, lock -> Holds.join(lock.acquireAsync()));
    }

    @Override
    public final void lockInterruptibly() throws InterruptedException {
        requireNoInterrupt();
        holds.acquire(key, null, SharedMutex::acquire);
    }

    @Override
    public final boolean tryLock() {
        return holds.acquire(key, null, lock -> Holds.join(lock.tryAcquireAsync(Duration.ZERO)));
    }

    @Override
    public final boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return tryAcquire(Duration.ofNanos(unit.toNanos(time)), null);
    }

    final boolean tryAcquire(Duration timeout, @Nullable Duration lease) throws InterruptedException {
        requireNoInterrupt();
        long begun = System.nanoTime();
        Duration wait = timeout.isNegative() ? Duration.ZERO : timeout;
        return holds.acquire(key, lease, lock -> lock.tryAcquire(wait.minusNanos(System.nanoTime() - begun)));
    }

    /** Checks the status here, because a repeated acquire does not wait. */
    private static void requireNoInterrupt() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    @Override
    public final void unlock() {
        holds.release(key);
    }

    @Override
    public final Condition newCondition() {
        throw new UnsupportedOperationException("The locks of a registry have no conditions.");
    }

    @Override
    public final String toString() {
        return "RegistryLock['" + holds.name() + "', key '" + key + "']";
    }
}
