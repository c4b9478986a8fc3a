// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.ratelimiter.SharedRateLimiter;

/** Rate limiters. */
final class RateLimiterOperations {
    private RateLimiterOperations() {}

    static KindOperations all() {
        return new KindOperations("ratelimiter")
                .with("acquire", context -> context.finish(any(context).acquireAsync(1)))
                .with("tryAcquire", context -> any(context).tryAcquire(2, context.patience()))
                .with("reserve", context -> any(context).reserve(1, context.patience()))
                .with(
                        "forKey",
                        context -> any(context)
                                .forKey("key" + context.below(1_000_000))
                                .tryAcquire())
                .with(
                        "step",
                        context -> context.commit(any(context)
                                .forKey("key" + context.below(1_000_000))
                                .step()
                                .acquire(1)))
                .with(
                        "setRate",
                        context -> any(context).setRate(Rate.perSecond(1_000).burst(2 + context.below(1_000))))
                .with("inspect", context -> any(context).inspect());
    }

    private static SharedRateLimiter any(OperationContext context) {
        return context.open(
                context.name("ratelimiter"), name -> context.client().rateLimiter(name, Rate.perSecond(1_000)));
    }
}
