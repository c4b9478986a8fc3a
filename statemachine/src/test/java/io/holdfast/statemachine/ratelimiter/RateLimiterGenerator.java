// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.ratelimiter;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.RareOperations;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates rate limiters and their commands. */
public final class RateLimiterGenerator implements KindGenerator {
    private static final List<String> KEYS = List.of("", "a", "a", "b", "ab");

    @Override
    public List<Table<?>> objectTables() {
        return List.of(RateLimiterMachine.RATE_LIMITERS, RateLimiterMachine.BUCKETS, RateLimiterMachine.BUCKET_TIMERS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        return random.oneIn(3) ? RateLimiterDsl.rate(1, 30, random.oneIn(10) ? 0 : 1) : RateLimiterDsl.rate(3, 200, 3);
    }

    @Override
    public @Nullable RefusalCode refusal(Parameters parameters, WorldModel world) {
        return parameters.getRateLimiter().getBurst() == 0 ? RefusalCode.INVALID_ARGUMENT : null;
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new RateLimiterModel(id, parameters);
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        Long maxDelay = random.oneIn(3) ? null : (Long) (random.below(3) * 40L);
        String key = random.pick(KEYS);
        int permits = random.oneIn(2) ? 1 : random.below(5);
        return permits == 4
                ? RateLimiterDsl.setRate(
                        object, RateLimiterDsl.rate(3, maxDelay == null ? 400 : 70 + maxDelay, KEYS.indexOf(key)))
                : RateLimiterDsl.reserve(object, key, permits, maxDelay);
    }

    @Override
    public void appendRare(RareOperations rare) {
        long limiter = rare.open("rare/limiter", "rate_limiter { permits: 1 period_nanos: 86400000000000 burst: 2 }");
        rare.done("rate_limiter { object: " + limiter + " reserve { key: 'key' permits: 1 max_delay_nanos: 1 } }");
        for (int burst : List.of(5, 1)) {
            rare.done("rate_limiter { object: " + limiter + " set_rate { permits: 7 period_nanos: 9000000000 burst: "
                    + burst + " } }");
            rare.done("rate_limiter { object: " + limiter + " reserve { key: 'key' permits: " + burst + " } }");
        }
        rare.open("rare/limiter", "rate_limiter { permits: 1 period_nanos: 1 burst: 1 }");
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasRateLimiter();
    }
}
