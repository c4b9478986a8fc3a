// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.semaphore;

import io.holdfast.client.lock.Guardable;
import io.holdfast.client.object.SharedObject;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A semaphore that is shared by all clients of a cluster, with the contract of a fair {@link
 * java.util.concurrent.Semaphore}.
 *
 * <pre>{@code
 * SharedSemaphore slots = client.boundedSemaphore("printer/slots", 4);
 * slots.acquire();
 * try {
 *     print();
 * } finally {
 *     slots.release();
 * }
 * }</pre>
 *
 * <p>Permits are granted in the order of the requests. A request for few permits does not overtake an earlier request
 * for many.
 *
 * <p><b>Ownership.</b> The client owns the permits that it acquires, and the cluster returns them when its session
 * ends. A release first returns permits that the client holds. Permits beyond those are added, unless the semaphore is
 * <em>bounded</em>: then the cluster refuses to exceed the initial number. Use {@link SemaphoreOptions#ownedByNobody}
 * if some clients only release permits and others only acquire them.
 *
 * <p><b>Lost sessions.</b> When a session is lost, its permits are granted to others. A later release of these permits
 * throws {@link io.holdfast.client.errors.LeaseLostException} and adds nothing. The client counts its permits as a
 * whole, not by thread: a release first returns permits of the current session.
 *
 * <p><b>The result of a timed or interrupted wait is final.</b> If a method returns {@code false} or throws {@link
 * InterruptedException}, the call has not acquired permits and never will. So if the leader fails while a call waits,
 * the call can last longer than its timeout, at most until the session is lost. If the permits were granted before the
 * wait could be cancelled, the call succeeds. A caller that must continue on time uses {@link #acquireAsync()} and
 * cancels the future.
 *
 * <p>The number of permits of a call is 1 to 2<sup>31</sup>-1; other numbers cause an {@link IllegalArgumentException}.
 *
 * <p>Memory consistency effects: actions in a thread before it releases permits <i>happen-before</i> actions in another
 * thread after it acquires them.
 */
public interface SharedSemaphore extends SharedObject, Guardable<SharedSemaphore> {
    /** Returns the parameters of the semaphore, except the initial number of permits. */
    SemaphoreOptions options();

    /** Acquires one permit like {@link #acquire(int)}. */
    default void acquire() throws InterruptedException {
        acquire(1);
    }

    /**
     * Acquires permits. Waits without a time limit.
     *
     * @throws InterruptedException if the thread is interrupted before or during the wait; no permit was acquired
     * @throws IllegalArgumentException if the semaphore is bounded and never has so many permits
     * @throws io.holdfast.client.errors.SessionLostException if the session is lost during the wait
     */
    void acquire(int permits) throws InterruptedException;

    /** Acquires one permit like {@link #acquireUninterruptibly(int)}. */
    default void acquireUninterruptibly() {
        acquireUninterruptibly(1);
    }

    /**
     * Acquires permits like {@link #acquire(int)}. An interrupt does not end the wait, and the interrupt status is
     * kept.
     */
    void acquireUninterruptibly(int permits);

    /** Acquires one permit like {@link #acquireAsync(int)}. */
    default CompletableFuture<@Nullable Void> acquireAsync() {
        return acquireAsync(1);
    }

    /**
     * Acquires permits like {@link #acquire(int)}, without blocking.
     *
     * <p>A future that is cancelled, or completed by the application, ends immediately. The client then cancels the
     * request, and returns the permits in the background if they were granted.
     */
    CompletableFuture<@Nullable Void> acquireAsync(int permits);

    /** Acquires one permit like {@link #tryAcquire(int)}. */
    default boolean tryAcquire() {
        return tryAcquire(1);
    }

    /**
     * Acquires permits if they are available and nobody waits. Blocks until the cluster has answered, but does not wait
     * for permits.
     */
    boolean tryAcquire(int permits);

    /** Acquires one permit like {@link #tryAcquire(int, long, TimeUnit)}. */
    default boolean tryAcquire(long time, TimeUnit unit) throws InterruptedException {
        return tryAcquire(1, time, unit);
    }

    /** Acquires one permit like {@link #tryAcquire(int, Duration)}. */
    default boolean tryAcquire(Duration timeout) throws InterruptedException {
        return tryAcquire(1, timeout);
    }

    /** Acquires permits like {@link #tryAcquire(int, Duration)}. */
    boolean tryAcquire(int permits, long time, TimeUnit unit) throws InterruptedException;

    /**
     * Acquires permits if they are granted within the timeout.
     *
     * @param timeout maximum time to wait for other clients; if zero or negative, the method does not wait for them
     * @return false if the permits were not granted in time; the call has acquired nothing
     * @throws InterruptedException if the thread is interrupted before or during the wait; no permit was acquired
     * @throws io.holdfast.client.errors.SessionLostException if the session is lost during the wait
     */
    boolean tryAcquire(int permits, Duration timeout) throws InterruptedException;

    /** Acquires one permit like {@link #tryAcquireAsync(int, Duration)}. */
    default CompletableFuture<Boolean> tryAcquireAsync(Duration timeout) {
        return tryAcquireAsync(1, timeout);
    }

    /**
     * Acquires permits like {@link #tryAcquire(int, Duration)}, without blocking. Cancellation works as with {@link
     * #acquireAsync(int)}.
     */
    CompletableFuture<Boolean> tryAcquireAsync(int permits, Duration timeout);

    /**
     * Acquires all available permits, unless others wait.
     *
     * @return the number of permits; 0 or more
     */
    int drainPermits();

    /**
     * Acquires permits like {@link #drainPermits}, without blocking. Cancellation works as with {@link
     * #acquireAsync(int)}.
     */
    CompletableFuture<Integer> drainPermitsAsync();

    /** Releases one permit like {@link #release(int)}. */
    default void release() {
        release(1);
    }

    /**
     * Releases permits, which are granted to waiting callers in their order. Releases all of them or none.
     *
     * @throws IllegalStateException if a bounded semaphore would exceed its initial number, or any semaphore
     *     2<sup>31</sup>-1 permits; nothing was released
     * @throws io.holdfast.client.errors.LeaseLostException if the client acquired some of the permits in a session that
     *     was lost; the cluster has already returned those, and this call has released only the others
     */
    void release(int permits);

    /** Releases one permit like {@link #releaseAsync(int)}. */
    default CompletableFuture<@Nullable Void> releaseAsync() {
        return releaseAsync(1);
    }

    /** Releases permits like {@link #release(int)}, without blocking. */
    CompletableFuture<@Nullable Void> releaseAsync(int permits);

    /** Returns the number of available permits. */
    int availablePermits();

    /** Returns the number of available permits, without blocking. */
    CompletableFuture<Integer> availablePermitsAsync();

    /** Returns whether any client waits for permits. */
    boolean hasQueuedThreads();

    /** Returns the number of requests that wait for permits, in all clients. */
    int getQueueLength();

    /** Returns true: permits are always granted in the order of the requests. */
    default boolean isFair() {
        return true;
    }

    @Override
    SemaphoreInfo inspect();

    /** Returns the steps of transactions for this semaphore. Does not block. */
    default SemaphoreSteps step() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
