// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.ratelimiter;

import io.holdfast.client.lock.Guardable;
import io.holdfast.client.object.SharedObject;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A rate limiter that is shared by all clients of a cluster, with one token bucket for each key.
 *
 * <pre>{@code
 * SharedRateLimiter api = client.rateLimiter("api", Rate.perSecond(100).burst(20));
 * if (!api.forKey(customer).tryAcquire()) {
 *     return tooManyRequests();
 * }
 * }</pre>
 *
 * <p>For each key, at most {@code burst + rate * T} permits become usable in any time T, also across changes of the
 * leader. A new bucket is full. Permits are granted in the order of the requests, and are never returned: not after an
 * interrupt, a cancellation or the end of the session.
 *
 * <p>Each call is one command. The cluster computes a delay, and the client waits for it. If a call throws {@link
 * io.holdfast.client.errors.SessionLostException}, it has taken its permits once or not at all, and the caller must not
 * use them. A call throws {@link io.holdfast.client.errors.ResourceExhaustedException} if it needs a new key while the
 * buckets of 1,000,000 keys are not full, or if it would wait for more than 365 days. Instances are thread-safe.
 */
public interface SharedRateLimiter extends SharedObject, Guardable<SharedRateLimiter> {
    /**
     * Returns a view of this limiter that uses the bucket of a key. Does not block. The limiter that a client opens
     * uses the empty key. All views are equal, and a reference to a view does not contain its key.
     *
     * @param key at most 512 bytes of UTF-8; with a longer one, calls throw {@link IllegalArgumentException}
     */
    SharedRateLimiter forKey(String key);

    /** Takes one permit like {@link #acquire(int)}. */
    default void acquire() throws InterruptedException {
        acquire(1);
    }

    /**
     * Takes permits, and waits until they are usable.
     *
     * @param permits 1 to the burst
     * @throws IllegalArgumentException if the number of permits is out of range
     * @throws InterruptedException if the thread is interrupted before the call, which then takes nothing, or during
     *     the delay
     */
    void acquire(int permits) throws InterruptedException;

    /** Takes permits like {@link #acquire(int)}, without blocking. The future completes when they are usable. */
    CompletableFuture<@Nullable Void> acquireAsync(int permits);

    /** Takes one permit if it is usable now, and returns whether it did. Blocks until the cluster has answered. */
    default boolean tryAcquire() {
        return reserve(1, Duration.ZERO).reserved();
    }

    /**
     * Takes permits like {@link #acquire(int)} if they are usable within the timeout.
     *
     * @param timeout the longest delay; if zero or negative, the permits must be usable now
     * @return false, without any delay, if they are not; the call has changed nothing then
     */
    boolean tryAcquire(int permits, Duration timeout) throws InterruptedException;

    /** Takes permits like {@link #tryAcquire(int, Duration)}, without blocking. */
    CompletableFuture<Boolean> tryAcquireAsync(int permits, Duration timeout);

    /**
     * Takes permits if they are usable within {@code maxDelay}, and leaves the waiting to the caller. Blocks until the
     * cluster has answered.
     *
     * @param permits 1 to the burst
     * @throws IllegalArgumentException if the number of permits is out of range
     */
    Reservation reserve(int permits, Duration maxDelay);

    /** Takes permits like {@link #reserve}, without blocking. */
    CompletableFuture<Reservation> reserveAsync(int permits, Duration maxDelay);

    /**
     * Changes the rate for all keys and clients. Blocks until the cluster has answered. It needs the right {@code
     * manage}, and cluster version 9.
     *
     * <p>A bucket keeps its permits, at most the new burst, and is refilled at the new rate from now on. A larger burst
     * adds the difference to each bucket. Calls that wait keep their delays, and their permits count against the new
     * rate. Afterwards, clients can open the limiter with any rate, which changes nothing.
     *
     * @throws IllegalArgumentException if the rate exceeds a limit that {@link Rate} names
     */
    default void setRate(Rate rate) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot change its rate.");
    }

    /** Changes the rate like {@link #setRate}, without blocking. */
    default CompletableFuture<@Nullable Void> setRateAsync(Rate rate) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot change its rate.");
    }

    @Override
    RateLimiterInfo inspect();

    /** Returns the steps of transactions for the bucket of this view. Does not block. */
    default RateLimiterSteps step() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
