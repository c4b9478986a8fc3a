// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the model of a mutex. The clients a, b and c have the numbers 1, 2 and 3. */
class HolderCheckerTest {
    private static final String HELD_AFTER_A_FAILED_TRY = "2-3 a acquire(1) fail; 2-4 b holder=0; 5-6 b holder=1";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2-3 a acquire(1) fail | 4-5 b holder=0 | 4-5 b holder=1
            2-3 a acquire(1) fail | 4-5 b poll(2)=1 | 4-5 b poll(2)=0
            2-3 a acquire(1) fail | 4-5 a poll(1)=1 | 4-5 a poll(1)=0
            1-2 a acquire(1); 5-6 a release(1) | 3-5 b acquire(2) | 3-4 b acquire(2)
            1-4 a acquire(1); 1-2 b holder=1; 8-9 a release(1) | 3-3 b holder=1 | 3-3 b holder=0
            1-2 a acquire(1); 1-5 b acquire(2); 4-6 a release(1); 3-5 c holder=1; 7-8 b release(2) | 2-7 c poll(3)=0 | 9-9 c poll(3)=0
            4-5 b holder=1; 2-3 b holder=0; 6-7 b holder=0 | 1-1 a acquire(1) info | 1-1 a acquire(1) fail
            1-2 a acquire(1); 3-4 b acquire(2) | 5-6 a release(1) fail | 5-6 a release(1)
            """)
    void model_distinguishesTheEndings(String beginning, String valid, String invalid) {
        assertThat(check(new HolderChecker(), "try-lock", beginning + ";" + valid)
                        .examples())
                .isEmpty();
        assertThat(check(new HolderChecker(), "try-lock", beginning + ";" + invalid)
                        .verdict())
                .isEqualTo(Verdict.VIOLATION);
    }

    @Test
    void counterExample_hasTheFailedTry() {
        assertThat(check(new HolderChecker(), "try-semaphore", HELD_AFTER_A_FAILED_TRY)
                        .examples())
                .singleElement()
                .asString()
                .contains("failed-acquire [1]", "holder  ok [1]");
    }

    @Test
    void control_isUndecided_untilTheModelRejectsIt() {
        Checker control = new HolderChecker.Control();

        assertThat(check(control, "try-impatient", "2-3 a acquire(1) fail; 4-5 b holder=0")
                        .verdict())
                .isEqualTo(Verdict.UNKNOWN);
        assertThat(check(control, "try-impatient", HELD_AFTER_A_FAILED_TRY).verdict())
                .isEqualTo(Verdict.VALID);
    }

    private static Findings check(Checker rule, String workload, String history) {
        return Findings.of(rule, Histories.parse(workload, history));
    }
}
