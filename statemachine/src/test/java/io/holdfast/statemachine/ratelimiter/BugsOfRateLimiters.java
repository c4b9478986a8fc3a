// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.ratelimiter;

import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.SeededBug;
import java.util.List;
import java.util.Set;

/** Bugs of rate limiters. */
final class BugsOfRateLimiters {
    private static final String MACHINE = "ratelimiter/RateLimiterMachine.java";

    private BugsOfRateLimiters() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a rate limiter lets an idle bucket overflow",
                        Invariant.SEMANTICS,
                        MACHINE,
                        "Math.max(0, meter.fullAt(bucket) - context.now())",
                        "meter.fullAt(bucket) - context.now()"),
                SeededBug.of(
                        "a rate limiter refills its buckets at the old rate",
                        Set.of(Invariant.SEMANTICS, Invariant.TIMERS, Invariant.CONSISTENT_ROWS),
                        "ratelimiter/RefillMeter.java",
                        "bucket.getChange() == change.getRevision()",
                        "true"),
                SeededBug.of(
                        "a rate limiter rounds its interval down",
                        Set.of(Invariant.SEMANTICS, Invariant.TIMERS),
                        MACHINE,
                        "divideUp(period, rate.getPermits())",
                        "period / rate.getPermits()"),
                SeededBug.of(
                        "a rate limiter removes a bucket that is not full",
                        Set.of(Invariant.CONSISTENT_ROWS, Invariant.SEMANTICS),
                        MACHINE,
                        "if (fullAt > context.now()) {",
                        "if (false) {"),
                SeededBug.of(
                        "a rate limiter leaves its buckets when it is deleted",
                        Invariant.NOTHING_LEFT,
                        MACHINE,
                        "context.sweeps().add(Contents.BUCKETS, object.value());",
                        ""));
    }
}
