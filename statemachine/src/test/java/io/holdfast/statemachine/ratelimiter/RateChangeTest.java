// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.ratelimiter;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.access.Call;
import org.junit.jupiter.api.Test;

class RateChangeTest {
    private final Script script = new Script().play("a open R rate_limiter 10 1s 10 | a created");

    @Test
    void bucket_keepsItsDebt_andIsRefilledAtEachRateInTurn() {
        script.play("""
                a rate_limiter.reserve R k 10       | a in 0 left 0
                a rate_limiter.reserve R k 3        | a in 300ms left 0
                tick 50ms                           | -
                b rate_limiter.setRate R 1 1s 10    | b ok
                a rate_limiter.reserve R k 1 0      | a not before 3500ms left 0
                tick 2s                             | -
                b rate_limiter.setRate R 100 1s 10  | b ok
                restart                             | -
                a rate_limiter.reserve R k 1        | a in 15ms left 0
                b rate_limiter.setRate R 50 1s 10   | b ok
                a rate_limiter.reserve R k 1        | a in 50ms left 0
                """);
    }

    @Test
    void smallerBurst_onlyCapsTheBuckets_andALargerOneAddsTheDifference() {
        script.play("""
                a rate_limiter.reserve R empty 10   | a in 0 left 0
                a rate_limiter.reserve R half 5     | a in 0 left 5
                a rate_limiter.setRate R 1 1s 2     | a ok
                a rate_limiter.reserve R empty 1    | a in 1000ms left 0
                a rate_limiter.reserve R half 1     | a in 0 left 1
                a rate_limiter.reserve R new 3      | a INVALID_ARGUMENT
                a rate_limiter.setRate R 1 1s 5     | a ok
                a rate_limiter.reserve R empty 1    | a in 0 left 1
                """);
    }

    @Test
    void open_afterAChange_acceptsEachValidRate_andChangesNothing() {
        script.play("""
                a rate_limiter.setRate R 0 1s 1     | a INVALID_ARGUMENT
                b open R rate_limiter 5 1s 5        | b OBJECT_MISMATCH
                a rate_limiter.setRate R 5 1s 5     | a ok
                a rate_limiter.setRate R 1 1s 1     | a ok
                b open R rate_limiter 10 1s 10      | b opened
                b open R rate_limiter 5 1s 5        | b opened
                b open R rate_limiter 5 1s 0        | b OBJECT_MISMATCH
                """);

        assertThat(script.inspect(script.object("R")).getParameters())
                .isEqualTo(RateLimiterDsl.rate(1, Script.SECOND, 1));
    }

    @Test
    void change_fromTheHighestToTheLowestRate_doesNotOverflow() {
        script.play("""
                a rate_limiter.setRate R 1 1 2000000000     | a ok
                a rate_limiter.reserve R k 2000000000       | a in 0 left 0
                a rate_limiter.reserve R k 2000000000       | a in 2000ms left 0
                a rate_limiter.setRate R 1 31536000s 1      | a ok
                a rate_limiter.reserve R k 1                | a RESOURCE_EXHAUSTED
                """);
    }

    @Test
    void change_needsTheRightToManage_andItsVersion() {
        Command change = RateLimiterDsl.setRate(7, RateLimiterDsl.rate(1, 1, 1)).build();

        assertThat(Kinds.ALL.describe(change).uses()).containsExactly(new Call.Use(7, Right.RIGHT_MANAGE));
        new Script().version(ClusterVersions.RATE_CHANGES - 1).play("""
                a open R rate_limiter 1 1s 1        | a created
                a rate_limiter.setRate R 2 1s 1     | a UNSUPPORTED
                """);
    }
}
