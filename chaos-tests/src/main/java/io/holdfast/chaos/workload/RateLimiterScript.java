// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.ratelimiter.Reservation;
import io.holdfast.client.ratelimiter.SharedRateLimiter;
import java.time.Duration;

/** Empties the buckets of a rate limiter that gets one permit a day, also with a guard. */
final class RateLimiterScript implements Script {

    @Override
    public void run(Trial trial) {
        SharedRateLimiter limiter = trial.create(client -> client.newRateLimiter(new Rate(1, Duration.ofDays(1), 2)));
        trial.refuses(
                "reserve with a stale guard",
                StaleTokenException.class,
                limiter.guardedBy(trial.staleGuard())::tryAcquire);
        trial.expect("reserve", new Reservation(true, Duration.ZERO, 0), () -> limiter.reserve(2, Trial.LONG));
        trial.expect("reserve more", false, limiter::tryAcquire);
        trial.expect("reserve with another key", true, limiter.forKey("other")::tryAcquire);
        trial.expect(
                "raise the burst",
                () -> limiter.setRate(new Rate(1, Duration.ofDays(1), 3)),
                true,
                limiter::tryAcquire);
        SharedRateLimiter third = limiter.forKey("third");
        trial.expect(
                "acquire", third::acquire, 3, () -> limiter.inspect().rate().burst());
        trial.expect(
                "acquire as a step",
                () -> trial.client().transaction().then(third.step().acquire(2)).commit(),
                false,
                third::tryAcquire);
    }
}
