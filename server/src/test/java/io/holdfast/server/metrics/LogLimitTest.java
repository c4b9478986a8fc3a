// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ticker;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogLimitTest {
    private long now;
    private final LogLimit limit = new LogLimit(new Ticker() {
        @Override
        public long read() {
            return now;
        }
    });

    @Test
    void repeatedEvent_isAdmittedOnce_inEachQuietTime() {
        assertThat(limit.admits("a")).isTrue();
        now += LogLimit.QUIET.toNanos() - 1;
        assertThat(limit.admits("a")).isFalse();
        assertThat(limit.admits("b")).isTrue();
        now += 1;
        assertThat(limit.admits("a")).isTrue();
    }

    @Test
    void differentEvents_areAdmittedUpToTheLimit_inEachQuietTime() {
        assertThat(admittedOf(0, 1_000)).isEqualTo(LogLimit.EVENTS);
        now += LogLimit.QUIET.toNanos();
        assertThat(admittedOf(1_000, 2_000)).isEqualTo(LogLimit.EVENTS);
    }

    private long admittedOf(int first, int end) {
        return IntStream.range(first, end).filter(i -> limit.admits("e" + i)).count();
    }
}
