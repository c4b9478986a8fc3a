// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CommitTimesTest {
    private final CommitTimes times = new CommitTimes();

    @Test
    void lag_isTheAgeOfTheFirstMissingEntry() {
        times.add(10, 0, 100);
        times.add(20, 0, 200);
        times.add(20, 0, 300);
        assertThat(times.lagNanos(9, 1_000)).isEqualTo(900);
        assertThat(times.lagNanos(10, 1_000)).isEqualTo(800);
        assertThat(times.lagNanos(20, 1_000)).isZero();
    }

    @Test
    void lagOfAMemberThatStaysDown_keepsGrowing() {
        for (long index = 1; index <= 5_000; index++) {
            times.add(index, 0, index);
        }
        assertThat(times.lagNanos(0, 5_001)).isEqualTo(5_000);
    }
}
