// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MainTest {
    @ParameterizedTest
    @CsvSource({"--time, soon", "--systems, redis"})
    void wrongOption_isNamed_withoutTheWholeUsage(String option, String value) {
        StringWriter errors = new StringWriter();

        int exit = Main.commandLine().setErr(new PrintWriter(errors)).execute("compare", option, value);

        assertThat(exit).isEqualTo(2);
        assertThat(errors.toString()).contains(option, value, "--help").hasLineCount(2);
    }
}
