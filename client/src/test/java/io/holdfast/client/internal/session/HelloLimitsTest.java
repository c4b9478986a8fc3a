// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelloLimitsTest {
    @ParameterizedTest
    @CsvSource({"-1, 0", "0, 0", "2, 502", "700, 1200", "1400, 1500", "60000, 1500"})
    void receivedBytes_prolongAnAttempt_upToABound(long ageMillis, long limitMillis) {
        assertThat(HelloLimits.afterBytes(MILLISECONDS.toNanos(ageMillis)))
                .isEqualTo(MILLISECONDS.toNanos(limitMillis));
    }
}
