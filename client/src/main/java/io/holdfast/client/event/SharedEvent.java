// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.event;

import io.holdfast.client.lock.Guardable;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.object.StaleAnswer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A flag that clients can wait for. It can be cleared and set again.
 *
 * <pre>{@code
 * SharedEvent ready = client.event("import/ready");
 * if (!ready.await(Duration.ofMinutes(1))) {
 *     throw new IllegalStateException("no import within a minute");
 * }
 * }</pre>
 *
 * <p>{@link #set} wakes all callers that wait at that moment, even if {@link #clear} follows immediately.
 *
 * <p>The cluster measures the timeouts of waits. So the result false means that the flag was not set in that time.
 * While the cluster has no leader, a wait can last longer than its timeout, at most until the session is lost. An
 * interrupt, or the cancellation of a future, ends the wait immediately.
 *
 * <p>Memory consistency effects: actions in a thread before it calls {@code set} <i>happen-before</i> actions in
 * another thread after it returns from an {@code await} that this call has ended.
 */
public interface SharedEvent extends SharedObject, Guardable<SharedEvent> {
    /** Sets the flag and wakes all waiting callers. */
    void set();

    /** Sets the flag like {@link #set}, without blocking. */
    CompletableFuture<@Nullable Void> setAsync();

    /** Clears the flag. */
    void clear();

    /** Clears the flag like {@link #clear}, without blocking. */
    CompletableFuture<@Nullable Void> clearAsync();

    /** Returns whether the flag is set. */
    boolean isSet();

    /** Returns whether the flag is set, without blocking. */
    CompletableFuture<Boolean> isSetAsync();

    /**
     * Returns whether the flag is set in the state of any one node, which may be stale.
     *
     * @throws io.holdfast.client.errors.ClusterUnavailableException if no node that knows the event answers
     */
    StaleAnswer<Boolean> isSetStale();

    /** Returns a view of this event for stale reads. Does not block. */
    default StaleEvent stale() {
        return this::isSetStale;
    }

    /**
     * Waits until the flag is set.
     *
     * @throws InterruptedException if the thread is interrupted before or during the wait
     */
    void await() throws InterruptedException;

    /** Waits like {@link #await()}, without blocking. Cancelling the future ends the wait. */
    CompletableFuture<@Nullable Void> awaitAsync();

    /**
     * Waits until the flag is set, at most for the given time.
     *
     * @param timeout if zero or negative, the method does not wait
     * @return false if the flag was not set in time
     * @throws InterruptedException if the thread is interrupted before or during the wait
     */
    boolean await(Duration timeout) throws InterruptedException;

    /** Waits like {@link #await(Duration)}. */
    boolean await(long time, TimeUnit unit) throws InterruptedException;

    /** Waits like {@link #await(Duration)}, without blocking. Cancelling the future ends the wait. */
    CompletableFuture<Boolean> awaitAsync(Duration timeout);

    @Override
    EventInfo inspect();

    /** Returns the steps of transactions for this event. Does not block. */
    default EventSteps step() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
