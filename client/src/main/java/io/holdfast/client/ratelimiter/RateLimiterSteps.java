// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.ratelimiter;

import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/** Creates the steps of transactions for one bucket of a rate limiter. */
public interface RateLimiterSteps {
    /**
     * Takes permits. The step would wait unless they are usable at once. A refused transaction takes no permits.
     *
     * @param permits 1 to the burst
     * @throws IllegalArgumentException if the number is not positive; for one above the burst, the commit throws it
     */
    Step<@Nullable Void> acquire(int permits);
}
