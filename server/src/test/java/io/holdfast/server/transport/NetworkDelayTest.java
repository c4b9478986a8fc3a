// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class NetworkDelayTest {
    private static final long SLOW = NetworkDelay.SLOW_NANOS;

    private final AtomicLong now = new AtomicLong();
    private final NetworkDelay delay = new NetworkDelay(now::get);

    private long afterProbe(long nanos) {
        now.addAndGet(NetworkDelay.PERIOD_NANOS);
        delay.probed(nanos);
        return delay.nanos();
    }

    @Test
    void estimate_risesAfterTwoPeriods_andFallsWithOneCall() {
        assertThat(afterProbe(6 * SLOW)).isZero();
        assertThat(afterProbe(9 * SLOW)).isEqualTo(6 * SLOW);
        delay.called(100 * SLOW);
        assertThat(afterProbe(20 * SLOW)).isEqualTo(9 * SLOW);
        delay.called(SLOW - 1);
        assertThat(delay.nanos()).isZero();
    }

    @Test
    void majority_hasTheNearestFollowersThatRespond() {
        afterProbe(SLOW);
        afterProbe(SLOW);
        NetworkDelay near = new NetworkDelay(now::get);
        near.probed(1);
        assertThat(NetworkDelay.ofMajority(List.of())).isZero();
        assertThat(NetworkDelay.ofMajority(List.of(delay, near))).isZero();
        assertThat(NetworkDelay.ofMajority(List.of(delay, delay, delay, near))).isEqualTo(SLOW);

        now.addAndGet(2 * NetworkDelay.PERIOD_NANOS);
        afterProbe(SLOW);
        assertThat(NetworkDelay.ofMajority(List.of(delay, near))).isEqualTo(SLOW);
    }
}
