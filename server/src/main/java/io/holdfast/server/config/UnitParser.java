// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses durations and sizes: {@code 500ms}, {@code 10s}, {@code 64MiB}, {@code 1048576}. */
public final class UnitParser {
    /** Pattern of a duration. Nine digits are enough for all limits, and no product with a unit overflows. */
    private static final Pattern DURATION = Pattern.compile("(\\d{1,9})\\s*(ms|s|m|h)");

    private static final Pattern SIZE = Pattern.compile("(\\d{1,12})(?:\\s*(KiB|MiB|GiB))?");

    private UnitParser() {}

    /** Returns a duration; empty if the text is not a duration. */
    public static Optional<Duration> duration(String text) {
        Matcher matcher = DURATION.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long number = Long.parseLong(matcher.group(1));
        return Optional.of(
                switch (matcher.group(2)) {
                    case "ms" -> Duration.ofMillis(number);
                    case "s" -> Duration.ofSeconds(number);
                    case "m" -> Duration.ofMinutes(number);
                    default -> Duration.ofHours(number);
                });
    }

    /** Returns a size in bytes; empty if the text is not a size. */
    public static Optional<Long> size(String text) {
        Matcher matcher = SIZE.matcher(text);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        long number = Long.parseLong(matcher.group(1));
        String unit = matcher.group(2);
        if (unit == null) {
            return Optional.of(number);
        }
        return Optional.of(
                switch (unit) {
                    case "KiB" -> Math.multiplyExact(number, 1L << 10);
                    case "MiB" -> Math.multiplyExact(number, 1L << 20);
                    default -> saturatedShift(number);
                });
    }

    /** Shifts the number, and returns the maximum instead of an overflow: the range check refuses both. */
    private static long saturatedShift(long number) {
        return number > Long.MAX_VALUE >> 30 ? Long.MAX_VALUE : number << 30;
    }
}
