// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.text.Printable;
import io.holdfast.protocol.text.Reals;
import io.holdfast.server.json.ValueReader;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonTest {
    @Test
    void keysWithTheSameText_getDifferentNames() {
        Json.Entries entries =
                new Json.Entries(List.of(Map.entry(1L, "a"), Map.entry("1", "b"), Map.entry("1#2", "c")));

        assertThat(ValueReader.parse(Json.write(entries))).isEqualTo(Map.of("1", "a", "1#2", "b", "1#2#2", "c"));
    }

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
                    assertThat(ValueReader.parse(Double.toString(real))).isEqualTo(real);
                    assertThat(ValueReader.parse(Json.write(real))).isEqualTo(real);
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1", "-0.0", "2.0E23", "123456789012345678901234567890"})
    void number_returnsAsItWas(String text) {
        assertThat(Json.write(ValueReader.parse(text))).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1e400", "1e-400", "1e-999999999", "12345678901234567.89", "9007199254740993.0"})
    void numberThatWouldChange_isRefused(String text) {
        assertThatThrownBy(() -> ValueReader.parse("[" + text + "]"))
                .hasMessageStartingWith("the number " + text + " would become");
    }

    @Test
    void repeatedKey_isRefused() {
        assertThatThrownBy(() -> ValueReader.parse("{\"a\":1,\n\"a\":2}")).hasMessageContainingAll("line 2", "'a'");
    }

    @Test
    void anyText_returnsAsItWas_andIsPrintedWithoutControls() {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            String text =
                    new String(random.ints(20, 0, 1 << random.nextInt(5, 18)).toArray(), 0, 20);
            String json = new String(Json.write(Map.of("a\n", List.of(text))).getBytes(UTF_8), UTF_8);

            assertThat(ValueReader.parse(json)).isEqualTo(Map.of("a\n", List.of(text)));
            assertThat((json + Printable.line(text)).chars()).noneMatch(Character::isISOControl);
        }
    }

    @Test
    void iterator_isWrittenBeforeItEnds() {
        StringBuilder out = new StringBuilder();
        Json.write(Stream.generate(out::length).limit(3).iterator(), out::append);

        assertThat(out).hasToString("[1,2,4]");
    }
}
