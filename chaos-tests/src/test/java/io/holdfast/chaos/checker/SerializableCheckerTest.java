// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row has a bug, the beginning of a history, a valid ending, and one with the bug. */
class SerializableCheckerTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            half applied | 1-2 a read=1,1,0,0,0 | 3-4 a transfer(1,2,3,0)=5,1,1,-3,3 | 3-4 a transfer(1,2,3,0)=5,1,1,-3,0
            half undone | 1-2 a transfer(1,2,3,0) fail | 3-4 a read=5,1,0,0,0 | 3-4 a read=5,1,0,-3,0
            refused, but applied | 1-2 a transfer(1,2,3,0) fail | 3-4 a read=5,1,0,0,0 | 3-4 a read=5,1,1,-3,3
            false condition ignored | 1-2 a read=1,1,0,0,0 | 3-4 a transfer(1,2,3,1)=5,0,0,0,0 | 3-4 a transfer(1,2,3,1)=5,1,1,-3,3
            true condition ignored | 1-2 a read=1,1,0,0,0 | 3-4 a transfer(1,2,3,0)=5,1,1,-3,3 | 3-4 a transfer(1,2,3,0)=5,0,0,0,0
            lost | 1-4 a transfer(1,2,3,0)=5,1,1,-3,3 | 3-4 b read=4,1,0,0,0 | 3-4 b read=6,1,0,0,0
            stale read | 1-2 a transfer(1,2,3,0)=5,1,1,-3,3 | 1-4 b read=4,1,0,0,0 | 3-4 b read=4,1,0,0,0
            unknown, other amount | 1-2 a transfer(1,2,3,0) info | 3-4 b read=5,1,1,-3,3 | 3-4 b read=5,1,1,-2,2
            unknown, too early | 3-4 a transfer(1,2,3,0) invoke | 1-4 b read=5,1,1,-3,3 | 1-2 b read=5,1,1,-3,3
            unknown, twice | 1-2 a transfer(1,2,3,-5) info; 3-4 b read=5,1,1,-3,3 | 5-6 b read=9,1,1,-3,3 | 5-6 b read=9,1,2,-6,6
            unknown, undone | 1-2 a transfer(1,2,3,0) info; 3-4 b read=5,1,0,0,0; 5-6 b read=7,1,1,-3,3 | 7-8 b read=9,1,1,-3,3 | 7-8 b read=9,1,0,0,0
            unknown, not covered | 1-2 a transfer(2,1,1,3) info; 1-2 c transfer(1,2,3,0) info | 3-4 b read=9,1,2,-2,2 | 3-4 b read=9,1,1,1,-1
            """)
    void rule_distinguishesTheEndings(String bug, String beginning, String valid, String invalid) {
        assertThat(findings(beginning + ";" + valid).examples()).isEmpty();
        assertThat(findings(beginning + ";" + invalid).verdict()).as(bug).isEqualTo(Verdict.VIOLATION);
    }

    private static Findings findings(String history) {
        return Findings.of(new SerializableChecker(), Histories.parse("bank", history));
    }
}
