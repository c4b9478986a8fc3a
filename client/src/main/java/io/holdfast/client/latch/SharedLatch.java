// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.latch;

import io.holdfast.client.lock.Guardable;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.object.StaleAnswer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A count that clients decrease, and wait to become zero: a {@link java.util.concurrent.CountDownLatch} among
 * processes.
 *
 * <pre>{@code
 * SharedLatch shards = client.latch("import/shards", 8);
 * shards.countDown(); // in each of eight workers
 * shards.await();     // in the coordinator
 * }</pre>
 *
 * <p>The end of a session does not count down. If a worker fails before it calls {@link #countDown}, the waiters keep
 * waiting. A latch at zero can be used again with {@link #trySetCount}. Instances are thread-safe.
 *
 * <p>The cluster measures the timeouts of waits. So the result false means that the count was not zero in that time.
 * While the cluster has no leader, a wait can last longer than its timeout, at most until the session is lost. An
 * interrupt, or the cancellation of a future, ends the wait immediately.
 *
 * <p>Memory consistency effects: until the count reaches zero, actions in a thread before it calls {@code countDown}
 * <i>happen-before</i> actions in another thread after a successful return from {@code await}.
 */
public interface SharedLatch extends SharedObject, Guardable<SharedLatch> {
    /**
     * Decreases the count by one, unless it is zero. If it becomes zero, all current waits succeed, even if {@link
     * #trySetCount} follows immediately. Blocks until the cluster has applied the command.
     *
     * @throws io.holdfast.client.errors.SessionLostException if the session was lost; the call took effect once or not
     *     at all
     */
    void countDown();

    /** Decreases the count like {@link #countDown}, without blocking. */
    CompletableFuture<@Nullable Void> countDownAsync();

    /**
     * Sets the count if it is zero. Clients still open the latch with its initial count.
     *
     * @param count the new count; at least 1
     * @return false if the count was not zero; the call changed nothing then
     * @throws IllegalArgumentException if the new count is less than 1
     */
    boolean trySetCount(int count);

    /** Sets the count like {@link #trySetCount}, without blocking. */
    CompletableFuture<Boolean> trySetCountAsync(int count);

    /** Returns the current count, 0 to {@link Integer#MAX_VALUE}. */
    long getCount();

    /** Returns the current count, without blocking. */
    CompletableFuture<Long> getCountAsync();

    /**
     * Returns the count in the state of any one node, which may be stale.
     *
     * @throws io.holdfast.client.errors.ClusterUnavailableException if no node that has the latch answers
     */
    StaleAnswer<Long> getCountStale();

    /** Returns a view of this latch for stale reads. Does not block. */
    default StaleLatch stale() {
        return this::getCountStale;
    }

    /**
     * Waits until the count is zero.
     *
     * @throws InterruptedException if the thread is interrupted before or during the wait
     */
    void await() throws InterruptedException;

    /** Waits like {@link #await()}, without blocking. Cancelling the future ends the wait. */
    CompletableFuture<@Nullable Void> awaitAsync();

    /**
     * Waits until the count is zero, at most for the given time.
     *
     * @param timeout if zero or negative, the method does not wait
     * @return false if the count did not become zero in time
     * @throws InterruptedException if the thread is interrupted before or during the wait
     */
    boolean await(Duration timeout) throws InterruptedException;

    /** Waits like {@link #await(Duration)}. */
    boolean await(long time, TimeUnit unit) throws InterruptedException;

    /** Waits like {@link #await(Duration)}, without blocking. Cancelling the future ends the wait. */
    CompletableFuture<Boolean> awaitAsync(Duration timeout);

    @Override
    LatchInfo inspect();

    /** Returns the steps of transactions for this latch. Does not block. */
    default LatchSteps step() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
