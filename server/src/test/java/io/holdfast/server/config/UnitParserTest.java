// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnitParserTest {
    private final Random random = new Random(1);

    @ParameterizedTest
    @CsvSource({
        "1m30s, PT90S",
        "30d, P30D",
        "1.5h, PT90M",
        "2 Weeks, P14D",
        "0, PT0S",
        "500µs, PT0.0005S",
        "P1DT1M, PT24H1M"
    })
    void duration_hasItsValue(String text, Duration value) {
        assertThat(UnitParser.duration(text)).contains(value);
    }

    @ParameterizedTest
    @CsvSource({
        "64Mi, 67108864",
        "64MB, 64000000",
        "1.5MiB, 1572864",
        "1G, 1000000000",
        "0.1 kib, 103",
        "1.048576e+06, 1048576",
        "1_000 B, 1000"
    })
    void size_hasItsValue(String text, long value) {
        assertThat(UnitParser.size(text)).contains(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "10", "1M", "P1M", "P", "1y", "1m30", "1,5s", "1:30", "-1s", "0.1ns", "1e99h", "1 000s"})
    void ambiguousDuration_isRefused(String text) {
        assertThat(UnitParser.duration(text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "64m", "2g", "1.5", "20.000", "1,5MiB", "-1", "1Mbit", "MiB"})
    void ambiguousSize_isRefused(String text) {
        assertThat(UnitParser.size(text)).isEmpty();
    }

    @Test
    void anyDuration_isTheSameInEachSpelling() {
        for (int round = 0; round < 500; round++) {
            Duration time = Duration.ofNanos(random.nextLong() >>> random.nextInt(1, 64));
            String words = time.toDays() + " days " + time.toHoursPart() + "h " + time.toMinutesPart() + "min"
                    + time.toSecondsPart() + "s" + time.toNanosPart() + "ns";
            for (String text : List.of(
                    words,
                    time.toString(),
                    UnitParser.format(time),
                    BigDecimal.valueOf(time.toNanos(), 6).toPlainString() + "ms")) {
                assertThat(UnitParser.duration(text)).as(text).contains(time);
            }
        }
    }

    @Test
    void anySize_isTheSameInEachSpelling() {
        for (int round = 0; round < 500; round++) {
            long bytes = random.nextLong(1 << 20) << random.nextInt(40);
            String binary = BigDecimal.valueOf(bytes)
                    .divide(BigDecimal.valueOf(1 << 20))
                    .toPlainString();
            for (String text : List.of(
                    UnitParser.format(bytes),
                    binary + "Mi",
                    BigDecimal.valueOf(bytes, 9).toPlainString() + " GB")) {
                assertThat(UnitParser.size(text)).as(text).contains(bytes);
            }
        }
    }
}
