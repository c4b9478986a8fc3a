// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
    @Test
    void anyDouble_isReadAsProgramsPrintIt() {
        new Random(1)
                .longs(1_000)
                .mapToDouble(Double::longBitsToDouble)
                .filter(Double::isFinite)
                .forEach(real -> {
                    String digits17 =
                            new BigDecimal(real).round(new MathContext(17)).toString();
                    assertThat(Reals.parse(digits17)).isEqualTo(real);
                    assertThat(Json.read(Double.toString(real))).isEqualTo(real);
                    assertThat(Json.read(Json.write(real))).isEqualTo(real);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1", "-0.0", "2.0E23", "123456789012345678901234567890"})
    void number_returnsAsItWas(String text) {
        assertThat(Json.write(Json.read(text))).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e400", "1e-400", "1e-999999999", "12345678901234567.89", "9007199254740993.0"})
    void numberThatWouldChange_isRefused(String text) {
        assertThatThrownBy(() -> Json.read("[" + text + "]"))
                .hasMessageStartingWith("the number " + text + " would become");
    }

    @Test
    void repeatedKey_isRefused() {
        assertThatThrownBy(() -> Json.read("{\"a\":1,\n\"a\":2}")).hasMessageContainingAll("line 2", "'a'");
    }
}
