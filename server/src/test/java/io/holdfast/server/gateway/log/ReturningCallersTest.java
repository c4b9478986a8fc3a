// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReturningCallersTest {
    private static final long WAIT = ReturningCallers.WAIT_NANOS;

    private final ReturningCallers callers = new ReturningCallers();

    private long request(long now) {
        callers.returned();
        return callers.delay(now, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, ReturningCallers.MAX_CALLERS + 1})
    void oneCallerOrMany_neverWait(int outcomes) {
        callers.answered(outcomes, 0);
        assertThat(request(1)).isZero();
    }

    @Test
    void batch_waitsForTheLastCaller() {
        callers.answered(3, 0);
        assertThat(List.of(request(1), request(2), request(3))).containsExactly(WAIT - 1, WAIT - 2, 0L);
    }

    @Test
    void furtherOutcomes_doNotExtendTheWait() {
        callers.answered(2, 0);
        request(1);
        callers.answered(2, WAIT - 1);
        assertThat(callers.delay(WAIT, true)).isZero();
        assertThat(callers.isDelaying()).isFalse();
    }

    @Test
    void callersThatDoNotReturn_delayFewEntries() {
        int delayed = 0;
        for (long now = 0; now < 1_000 * WAIT; now += WAIT) {
            callers.answered(2, now);
            delayed += request(now) > 0 ? 1 : 0;
            assertThat(callers.delay(now + WAIT, true)).isZero();
        }
        assertThat(delayed).isBetween(20, 40);
    }
}
