// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.ratelimiter;

import java.time.Duration;

/**
 * Parameters of a {@link SharedRateLimiter}. If a client opens the limiter with other parameters, it gets an {@link
 * io.holdfast.client.errors.ObjectMismatchException}, unless {@link SharedRateLimiter#setRate} was called before.
 *
 * <p>The period, and the time in which an empty bucket becomes full, can have at most 365 days.
 *
 * @param permits the number of permits that a bucket gets in each period, at even intervals; 1 to one per nanosecond
 * @param period the period; positive
 * @param burst the capacity of a bucket, which is the number of permits that can be used at once; at least 1
 */
public record Rate(int permits, Duration period, int burst) {
    /**
     * Checks the rate.
     *
     * @throws IllegalArgumentException if a component is not positive
     */
    public Rate {
        if (permits < 1 || period.isNegative() || period.isZero() || burst < 1) {
            throw new IllegalArgumentException("The permits, the period and the burst of a rate must be positive: "
                    + permits + " per " + period + ", burst " + burst);
        }
    }

    /** Returns a rate whose burst is the number of permits of one period. */
    public static Rate of(int permits, Duration period) {
        return new Rate(permits, period, permits);
    }

    /** Returns a rate whose burst is the number of permits of one second. */
    public static Rate perSecond(int permits) {
        return of(permits, Duration.ofSeconds(1));
    }

    /** Returns this rate with another burst. A burst of 1 spaces all permits evenly. */
    public Rate burst(int capacity) {
        return new Rate(permits, period, capacity);
    }
}
