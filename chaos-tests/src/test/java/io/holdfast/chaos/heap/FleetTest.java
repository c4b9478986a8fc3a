// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FleetTest {
    @Test
    void callsOfBystanders_belowASecond_areNoViolation() {
        assertThat(Fleet.slowCalls(Stream.of("ready", "slow put 999", "times 5000 1 2 999000")))
                .isEmpty();
    }

    @Test
    void callsOfBystanders_ofASecondOrMore_areAViolation() {
        assertThat(Fleet.slowCalls(Stream.of("slow get 3100", "slow put 600", "slow acquire 1000")))
                .contains("2 calls of bystanders took 1000 ms or more, the longest 3100 ms");
    }
}
