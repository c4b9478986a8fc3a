// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.part.Parts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row has a rule, a workload, the beginning of a history, a valid ending, and an invalid one. */
class WatchRulesTest {
    @ParameterizedTest(name = "{index} {0}")
    @CsvSource(delimiter = '|', textBlock = """
            watch-events | watch | 1-2 a write(3); 3-3 a changes(1,0,0,5,5,6,5,7) note | 4-4 b changes(2,0,0,4) note | 4-4 b changes(2,0,0,5) note
            watch-events | watch | 1-2 a write(3); 3-3 a changes(1,0,0,5,5,6,5,7) note | 4-4 b changes(2,0,1,5,5,6) note | 4-4 b changes(2,0,1,5,5,6,5,7) note
            watch-events | watch | 1-2 a write(3); 3-3 a changes(1,0,1,5,5,6) note | 4-4 a changes(1,0,1,8) note | 4-4 a changes(1,0,1,8,8,6) note
            watch-events | watch | 1-2 a write(3) | 3-3 a changes(1,4,1,5,5,6) note | 3-3 a changes(1,5,1,5,5,6) note
            watch-events | watch | 1-2 a write(3); 1-2 b write(4) | 3-3 a changes(1,0,1,6,5,6,6,8) note | 3-3 a changes(1,0,1,6,6,8,5,6) note
            watch-events | watch | 3-3 a changes(1,0,1,5,5,6) note | 1-2 b write(3) info | 1-2 b write(3) fail
            watch-progress | pinned-watch | 1-1 a changes(1,4,0,6) note | 2-2 a changes(1,4,0,6) note | 2-2 a changes(1,4,0,5) note
            watch-progress | pinned-watch | 1-1 a changes(1,4,0,6) note | 2-2 a changes(2,4,0,4) note | 2-2 a changes(2,4,0,3) note
            watch-batch | watch | 1-2 a write(3) | 3-3 a changes(1,0,0,6,5,6,6,7) note | 3-3 a changes(1,0,0,5,5,6) note
            watch-state | watch | 1-2 a read=4,0; 3-4 a read=9,2 | 5-5 a changes(1,4,1,9,5,6) note | 5-5 a changes(1,4,1,9) note
            watch-state | watch | 1-2 a read=4,0; 3-4 a read=9,2 | 5-5 a changes(1,4,0,8) note | 5-5 a changes(1,4,0,9,5,6) note
            watch-end | pinned-watch | 1-2 a write(3) | 3-3 a too-old(1) note | 3-3 a too-old(0) note
            """)
    void rule_distinguishesTheEndings(String rule, String workload, String beginning, String valid, String invalid) {
        Checker checker = Parts.named(Checker.class, rule);

        assertThat(Findings.of(checker, Histories.parse(workload, beginning + ";" + valid))
                        .examples())
                .isEmpty();
        assertThat(Findings.of(checker, Histories.parse(workload, beginning + ";" + invalid))
                        .verdict())
                .isEqualTo(Verdict.VIOLATION);
    }
}
