// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.Welcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SessionTimersTest {
    private static SessionTimers timers(long ttl, long grace, int confirm) {
        return SessionTimers.of(Welcome.newBuilder()
                        .setTtlMillis(ttl)
                        .setGraceMillis(grace)
                        .build())
                .with(Notice.newBuilder().setConfirmMillis(confirm).build());
    }

    @ParameterizedTest
    @ValueSource(longs = {200, 2_000, 20_000})
    void droppedConnection_isNoticedWithinTheGracePeriod(long grace) {
        SessionTimers timers = timers(60_000, grace, 0);
        long checks = timers.interval() / 2;
        assertThat(timers.dropped() + checks).isLessThan(timers.grace());
        assertThat(timers.silence() + checks).isLessThan(timers.grace());
    }

    @Test
    void slowConfirmations_areNoSilence() {
        SessionTimers timers = timers(10_000, 2_000, 1_000);
        assertThat(timers.suspicious())
                .isGreaterThan(timers.interval() + timers.confirm())
                .isLessThan(timers.silence());
    }

    @Test
    void anyReport_leavesTimeToFindAnotherLeader() {
        SessionTimers timers = timers(10_000, 2_000, -1);
        assertThat(timers.silence()).isBetween(timers.grace(), timers.ttl() * 3 / 5);
    }
}
