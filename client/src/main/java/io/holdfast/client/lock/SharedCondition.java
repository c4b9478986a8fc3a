// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.object.SharedObject;
import java.time.Duration;
import java.util.Date;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Condition} of a {@link SharedLock} or a {@link SharedRLock}: the holder of the lock releases it and waits
 * until another client signals the condition.
 *
 * <pre>{@code
 * SharedCondition notEmpty = lock.condition("queue/not-empty");
 * lock.lock();
 * try {
 *     notEmpty.awaitPredicate(() -> !queue.isEmpty(), Duration.ofMinutes(1));
 * } finally {
 *     lock.unlock();
 * }
 * }</pre>
 *
 * <p>A wait releases the lock with all its holds. Before the method returns, it acquires the same number of holds
 * again, <b>even if it throws {@link InterruptedException}</b>. The release and the beginning of the wait are one
 * command, so no signal is missed. Signals wake the longest-waiting callers first, and there are no spurious wake-ups.
 * If the session of a signalled waiter ends before it has the lock, the next waiter gets the signal.
 *
 * <p><b>The fencing token changes</b> with each wait. The {@link LockHandle} and the objects that it guards use the new
 * token. A {@link LockHandle#guard()} that was taken before the wait is stale.
 *
 * <p>A wait ends only when the lock was acquired again. So it can last longer than its timeout, as in the JDK.
 *
 * <p>After {@link io.holdfast.client.errors.SessionLostException}, the caller does not hold the lock. After {@link
 * io.holdfast.client.errors.ObjectDeletedException}, it may not hold it. In both cases {@code unlock} throws {@link
 * io.holdfast.client.errors.LeaseLostException} if the lock is lost.
 *
 * <p>All methods that wait or signal require the lock. Without it they throw {@link IllegalMonitorStateException}, or
 * its subclass {@link io.holdfast.client.errors.LeaseLostException} if the caller has lost the lock.
 *
 * <p>Memory consistency effects: as a release and an acquisition of the lock.
 */
public interface SharedCondition extends Condition, SharedObject {
    /** Returns the lock that this condition belongs to. */
    SharedMutex lock();

    /**
     * Releases the lock atomically, waits for a signal and acquires the lock again.
     *
     * @throws InterruptedException if the thread is interrupted before the signal; the caller holds the lock again. An
     *     interrupt after the signal only sets the interrupt status
     */
    @Override
    void await() throws InterruptedException;

    /** Waits like {@link #await()}, without blocking. The owner is the caller that holds the lock now.
     *
     * <p>If the future is cancelled, the caller gives up the wait <b>and the lock</b> with all its holds.
     */
    CompletableFuture<@Nullable Void> awaitAsync();

    /**
     * Waits like {@link #await()}, but at most for the given time for the signal.
     *
     * @param time if zero or negative, the method releases the lock and acquires it again behind other waiters
     * @return false if there was no signal in time
     */
    @Override
    boolean await(long time, TimeUnit unit) throws InterruptedException;

    /** Waits like {@link #await(long, TimeUnit)}. */
    boolean await(Duration timeout) throws InterruptedException;

    /** Waits like {@link #await(Duration)}, without blocking. Cancellation works as with {@link #awaitAsync()}. */
    CompletableFuture<Boolean> awaitAsync(Duration timeout);

    /**
     * Waits like {@link #await(long, TimeUnit)}.
     *
     * @return the nanoseconds that are left; zero or negative if there was no signal in time
     */
    @Override
    long awaitNanos(long nanosTimeout) throws InterruptedException;

    /** Waits like {@link #await(long, TimeUnit)} until the deadline, according to the clock of this machine. */
    @Override
    @SuppressWarnings("JavaUtilDate") // required by the JDK's interface
    boolean awaitUntil(Date deadline) throws InterruptedException;

    /** @deprecated Use {@link #awaitPredicate(BooleanSupplier)}. */
    @Deprecated
    @SuppressWarnings("WaitNotInLoop") // the called method has the loop
    default void awaitUntil(BooleanSupplier predicate) throws InterruptedException {
        awaitPredicate(predicate);
    }

    /** @deprecated Use {@link #awaitPredicate(BooleanSupplier, Duration)}. */
    @Deprecated
    @SuppressWarnings("WaitNotInLoop") // the called method has the loop
    default boolean awaitUntil(BooleanSupplier predicate, Duration timeout) throws InterruptedException {
        return awaitPredicate(predicate, timeout);
    }

    /** @deprecated Use {@link #awaitResult}. */
    @Deprecated
    @SuppressWarnings("WaitNotInLoop") // the called method has the loop
    default <T> @Nullable T awaitFor(Supplier<? extends @Nullable T> supplier, Duration timeout)
            throws InterruptedException {
        return awaitResult(supplier, timeout);
    }

    /** Waits like {@link #await()}. An interrupt does not end the wait, and the interrupt status is kept. */
    @Override
    void awaitUninterruptibly();

    /**
     * Waits until the predicate is true. The predicate is evaluated while the caller holds the lock: once at the
     * beginning, and after each signal.
     */
    void awaitPredicate(BooleanSupplier predicate) throws InterruptedException;

    /**
     * Waits like {@link #awaitPredicate(BooleanSupplier)}, but at most for the given time.
     *
     * @return the last result of the predicate
     */
    boolean awaitPredicate(BooleanSupplier predicate, Duration timeout) throws InterruptedException;

    /**
     * Waits until the supplier returns a result other than null. The supplier is called while the caller holds the
     * lock: once at the beginning, and after each signal.
     *
     * @return the result, or {@code null} if there was none in time
     */
    <T> @Nullable T awaitResult(Supplier<? extends @Nullable T> supplier, Duration timeout) throws InterruptedException;

    /** Wakes the longest-waiting caller, if there is one. It then waits for the lock. */
    @Override
    void signal();

    /** Wakes all waiting callers. They then wait for the lock in their previous order. */
    @Override
    void signalAll();

    /** Wakes all waiting callers like {@link #signalAll}, without blocking. */
    CompletableFuture<@Nullable Void> signalAllAsync();

    /**
     * Wakes the callers that have waited longest.
     *
     * <p>One command wakes at most 1,000 callers, unless it wakes all of them. This method sends as many commands as
     * necessary. The caller holds the lock meanwhile, so nobody begins to wait between them. If a later command fails,
     * the method throws its exception, and the callers that the earlier commands have woken stay awake.
     *
     * @param count maximum number of callers to wake; not negative
     * @return the number of callers that were woken; less than {@code count} only if no caller was left
     */
    int signal(int count);

    /**
     * Wakes callers like {@link #signal(int)}, without blocking.
     *
     * <p>If the count is greater than 1,000, the caller must hold the lock until the future is completed. Otherwise the
     * future may fail with {@link IllegalMonitorStateException} after only some callers were woken. Cancelling the
     * future does not stop the call.
     */
    CompletableFuture<Integer> signalAsync(int count);

    /** Returns whether any client waits for a signal. Does not require the lock. */
    boolean hasWaiters();

    /** Returns the number of callers that wait for a signal, in all clients. Does not require the lock. */
    int getWaitQueueLength();

    @Override
    ConditionInfo inspect();
}
