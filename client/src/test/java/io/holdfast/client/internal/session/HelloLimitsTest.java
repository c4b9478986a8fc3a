// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.internal.transport.Route;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HelloLimitsTest {
    @ParameterizedTest
    @CsvSource({", '', false", ", a:1, false", "a:1, '', false", "b:1, '', true", "a:1, a:1, true", "b:1, b:1, false"})
    void follower_seemsOverloaded_afterASilentOne_ifItMayLead(String silent, String reported, boolean expected) {
        Route before = silent == null ? null : Route.direct(silent);

        assertThat(HelloLimits.seemsOverloaded(Route.direct("a:1"), before, reported))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"300000, 0, 3000", "6000, 0, 2000", "10000, 8500, 1500"})
    void longerLimitOfASessionInUse_isBounded(long ttlMillis, long ageMillis, long limitMillis) {
        Lease lease = new Lease(MILLISECONDS.toNanos(ttlMillis), MILLISECONDS.toNanos(2_000), 0);

        assertThat(HelloLimits.inUse(lease, MILLISECONDS.toNanos(ageMillis)))
                .isEqualTo(MILLISECONDS.toNanos(limitMillis));
    }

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

    @Test
    void grownLimit_isProlongedUpToThreeSeconds() {
        assertThat(HelloLimits.afterBytes(MILLISECONDS.toNanos(1_500), MILLISECONDS.toNanos(2_000)))
                .isEqualTo(MILLISECONDS.toNanos(3_000));
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "0, 0", "2, 502", "700, 1200", "1400, 1500", "60000, 1500"})
    void receivedBytes_prolongAnAttempt_upToABound(long ageMillis, long limitMillis) {
        assertThat(HelloLimits.afterBytes(MILLISECONDS.toNanos(ageMillis), MILLISECONDS.toNanos(500)))
                .isEqualTo(MILLISECONDS.toNanos(limitMillis));
    }
}
