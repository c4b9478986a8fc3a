// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.object.SharedObject;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * A lock that is shared by all clients of a cluster. {@link SharedLock} is the plain form, {@link SharedRLock} the
 * reentrant one.
 *
 * <p>The lock is fair: it is granted in the order of the requests. Its <i>owner</i> is the client for a {@code
 * SharedLock}, and a thread of the client for a {@code SharedRLock}.
 *
 * <p><b>The result of a timed or interrupted wait is final.</b> If a method returns {@code false} or {@code null}, or
 * throws {@link InterruptedException}, the call has not acquired the lock and never will. Only the leader can confirm
 * this. So if the leader fails while a call waits, the call lasts until there is a new leader, usually within a
 * second, and at most until the session is lost. If the lock was granted before the wait could be cancelled, the call
 * succeeds, even after the timeout. After an interrupt, it then sets the interrupt status of the thread.
 *
 * <p>A caller that must continue on time uses {@link #acquireAsync()} and cancels the future, which completes
 * immediately. If the lock was granted, the client then releases it in the background.
 */
public interface SharedMutex extends Lock, SharedObject {
    /**
     * Acquires the lock. Waits without a time limit.
     *
     * @throws InterruptedException if the thread is interrupted before or during the wait; the lock was not acquired
     * @throws io.holdfast.client.errors.DeadlockException if the wait would never end and the lock refuses deadlocks
     *     ({@link DeadlockPolicy})
     * @throws io.holdfast.client.errors.ObjectDeletedException if the lock is deleted before it is granted
     * @throws io.holdfast.client.errors.ResourceExhaustedException if 100,000 requests wait for the lock
     * @throws ArithmeticException if a reentrant lock is already held {@link Integer#MAX_VALUE} times
     * @throws io.holdfast.client.errors.SessionLostException if the session is lost during the wait; the client does
     *     not hold the lock, but other clients may see it as held until the cluster has ended the session
     */
    LockHandle acquire() throws InterruptedException;

    /** Acquires the lock like {@link #acquire()}, for the owner that calls this method, without blocking. */
    CompletableFuture<LockHandle> acquireAsync();

    /**
     * Acquires the lock if it is granted within the timeout. Throws the same exceptions as {@link #acquire()}, except
     * {@link io.holdfast.client.errors.DeadlockException}.
     *
     * @param timeout maximum time to wait for other owners; if zero or negative, the method does not wait for them
     * @return the handle, or {@code null} if the lock was not granted in time
     */
    @Nullable
    LockHandle tryAcquire(Duration timeout) throws InterruptedException;

    /** Acquires the lock like {@link #tryAcquire(Duration)}, for the owner that calls this method, without blocking. */
    CompletableFuture<@Nullable LockHandle> tryAcquireAsync(Duration timeout);

    /** @deprecated Use {@link #tryAcquire(Duration)}. */
    @Deprecated
    default @Nullable LockHandle acquire(Duration timeout) throws InterruptedException {
        return tryAcquire(timeout);
    }

    /** @deprecated Use {@link #tryAcquireAsync(Duration)}. */
    @Deprecated
    default CompletableFuture<@Nullable LockHandle> acquireAsync(Duration timeout) {
        return tryAcquireAsync(timeout);
    }

    /**
     * Acquires the lock. Waits without a time limit. An interrupt does not end the wait, and the interrupt status is
     * kept. Otherwise the method throws the same exceptions as {@link #acquire()}.
     */
    @Override
    void lock();

    /** Acquires the lock like {@link #acquire()}. {@link #unlock} releases it. */
    @Override
    void lockInterruptibly() throws InterruptedException;

    /**
     * Acquires the lock if no other owner holds it and nobody waits for it. Blocks until the cluster has answered, but
     * does not wait for the lock.
     */
    @Override
    boolean tryLock();

    /**
     * Acquires the lock like {@link #tryAcquire(Duration)}. {@link #unlock} releases it.
     *
     * @return false if the lock was not granted in time
     */
    @Override
    boolean tryLock(long time, TimeUnit unit) throws InterruptedException;

    /**
     * Releases one hold. The release of the last hold frees the lock for the first waiter.
     *
     * <p>Any thread of the client may release a {@link SharedLock}. The method releases the hold that the calling
     * thread has acquired, if there is one. For a {@link SharedRLock}, it releases the newest hold of the owner.
     *
     * @throws IllegalMonitorStateException if the owner does not hold the lock; the message names the holder
     * @throws io.holdfast.client.errors.LeaseLostException if the owner has lost the lock, because its session was
     *     lost, its lease has ended or the release was forced
     */
    @Override
    void unlock();

    /**
     * Returns a view of this lock whose acquires have a lease: the cluster ends the grant after this time, even if the
     * session lives. The time counts from the grant, and not while the owner waits for a condition. Does not block.
     *
     * <pre>{@code
     * try (LockHandle held = lock.withLease(Duration.ofSeconds(30)).acquire()) {
     *     results.guardedBy(held).put("report", build()); // refused after 30 s
     * }
     * }</pre>
     *
     * <p>All holds of a reentrant lock end together. The first acquire decides whether they have a lease; a further one
     * can only lengthen it. An acquire throws {@link UnsupportedOperationException} if the cluster version is below 7.
     *
     * @param lease positive
     */
    default SharedMutex withLease(Duration lease) {
        throw new UnsupportedOperationException("withLease");
    }

    /**
     * Changes the lease of the caller's grant like {@link LockHandle#extendLease}. This is for callers without a
     * handle.
     *
     * @throws IllegalMonitorStateException if this client has no record of such a grant
     */
    default void extendLease(Duration lease) {
        throw new UnsupportedOperationException("extendLease");
    }

    /**
     * Creates a condition of this lock without a name. See {@link io.holdfast.client.HoldfastClient#drop} for its
     * lifetime. Use {@link #condition} for a condition that several clients open.
     */
    @Override
    SharedCondition newCondition();

    /**
     * Opens the condition with this name, and creates it if it does not exist. The lock exists at least as long as the
     * condition.
     *
     * @throws io.holdfast.client.errors.ObjectMismatchException if the name belongs to an object of another kind, or to
     *     a condition of another lock
     */
    SharedCondition condition(String name);

    /** Returns whether any client holds the lock. */
    boolean isLocked();

    /** Returns whether a request of any client waits for the lock. Waits for a condition do not count. */
    boolean hasQueuedThreads();

    /** Returns the number of requests that wait for the lock, in all clients. */
    int getQueueLength();

    /** Returns true: the lock is always granted in the order of the requests. */
    default boolean isFair() {
        return true;
    }

    /**
     * Returns whether any client waits for a signal of the condition. Unlike the method of {@link
     * java.util.concurrent.locks.ReentrantLock}, this one does not require the lock.
     *
     * @throws IllegalArgumentException if the condition does not belong to this lock
     */
    boolean hasWaiters(Condition condition);

    /**
     * Returns the number of waits for a signal of the condition, in all clients. Does not require the lock.
     *
     * @throws IllegalArgumentException if the condition does not belong to this lock
     */
    int getWaitQueueLength(Condition condition);

    @Override
    LockInfo inspect();

    /**
     * Frees the lock with all its holds, regardless of its holder. This is an emergency measure for operators.
     *
     * <p>The token of the holder becomes stale, and the cluster refuses the commands that it guards. The holder gets
     * {@link io.holdfast.client.errors.LeaseLostException} when it releases the lock.
     *
     * @return whether the lock was held
     */
    boolean forceRelease();

    /** Returns the steps of transactions for this lock. Does not block. */
    default LockSteps step() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
