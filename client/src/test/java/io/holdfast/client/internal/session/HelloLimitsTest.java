// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelloLimitsTest {
    @ParameterizedTest
    @CsvSource({"1, 900, 500", "900, 160, 500", "300, 400, 900", "900, 900, 1000"})
    void firstLimit_followsTheShortestRoundTrip(long one, long other, long limitMillis) {
        Lease lease = new Lease(Long.MAX_VALUE, Long.MAX_VALUE, 0);
        assertThat(HelloLimits.first(lease)).isEqualTo(MILLISECONDS.toNanos(500));

        lease.answered(lease.sending(0), MILLISECONDS.toNanos(one));
        lease.answered(lease.sending(MILLISECONDS.toNanos(one)), MILLISECONDS.toNanos(one + other));

        assertThat(HelloLimits.first(lease)).isEqualTo(MILLISECONDS.toNanos(limitMillis));
    }

    @Test
    void newSession_hasThreeSecondsForItsHandshakes() {
        assertThat(HelloLimits.afterBytes(MILLISECONDS.toNanos(2_500), HelloLimits.first(null)))
                .isEqualTo(MILLISECONDS.toNanos(3_000));
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "0, 0", "2, 502", "700, 1200", "1400, 1500", "60000, 1500"})
    void receivedBytes_prolongAnAttempt_upToABound(long ageMillis, long limitMillis) {
        assertThat(HelloLimits.afterBytes(MILLISECONDS.toNanos(ageMillis), MILLISECONDS.toNanos(500)))
                .isEqualTo(MILLISECONDS.toNanos(limitMillis));
    }
}
