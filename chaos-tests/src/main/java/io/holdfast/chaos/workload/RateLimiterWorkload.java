// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.ratelimiter.SharedRateLimiter;
import java.util.List;

/** Requests more permits than a rate limiter has. */
final class RateLimiterWorkload implements Workload {

    private static final Rate RATE = Rate.perSecond(5).burst(3);

    private final OpenObjects<SharedRateLimiter> limiters =
            new OpenObjects<>((client, name) -> client.rateLimiter(name, RATE));

    @Override
    public String description() {
        return "Takes permits of two keys of a rate limiter.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("acquire");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedRateLimiter> limiter = limiters.get(worker, worker.epoch());
        String key = "key" + worker.choose(2);
        int permits = 1 + worker.choose(2);
        new Recorded<>(limiter.object().forKey(key), limiter.key() + "/" + key, worker.recorder())
                .succeeds(
                        "acquire",
                        bucket -> bucket.tryAcquire(permits, worker.timeout()),
                        (long) permits,
                        (long) RATE.permits(),
                        (long) RATE.burst());
    }
}
