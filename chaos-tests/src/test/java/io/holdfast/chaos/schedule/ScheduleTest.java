// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the order of faults. */
class ScheduleTest {

    private static final List<String> FAULTS = List.of("a", "b", "c", "d");

    @Test
    void steps_dependOnlyOnTheSeed() {
        assertThat(steps(1)).isEqualTo(steps(1)).isNotEqualTo(steps(2));
    }

    @Test
    void eachRound_hasEveryFault() {
        assertThat(steps(1).subList(0, 4)).extracting(Schedule.Step::fault).hasSameElementsAs(FAULTS);
        assertThat(steps(1).subList(4, 8)).extracting(Schedule.Step::fault).hasSameElementsAs(FAULTS);
    }

    private static List<Schedule.Step> steps(long seed) {
        return Stream.generate(new Schedule(FAULTS, seed)::next).limit(8).toList();
    }
}
