// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats numbers, durations and sizes, as Go, Kubernetes and people write them. */
public final class UnitParser {
    /** End of the message about a text that is not a duration. */
    public static final String NO_DURATION =
            "is not a duration; write numbers with ms, s, m, h or d, as in 1.5s or 1m30s";

    /** End of the message about a text that is not a size. */
    public static final String NO_SIZE =
            "is not a size; write bytes, or a unit as in 1.5MiB (powers of 1024) or 64MB (of 1000)";

    private static final int MAX_CHARACTERS = 100;

    /** Longest duration. Its milliseconds fit a long. */
    private static final BigDecimal MAX_NANOS = BigDecimal.TEN.pow(24);

    /** Pattern of a number. Helm renders a million as 1e+06. */
    private static final String NUMBER = "((?:\\d+(?:_\\d+)*(?:\\.\\d+)?|\\.\\d+)(?:[eE]\\+?\\d{1,2})?)";

    private static final Pattern PART = Pattern.compile("\\G" + NUMBER + "\\h*(\\p{L}+)\\h*");
    private static final Pattern ISO_8601 = Pattern.compile("P(\\d+[DW])?(T[\\d.HMS]+)?");

    /** Pattern of a size. A lone m, g or t is ambiguous: 64m is 64 MiB for the JVM, and 0.064 for Kubernetes. */
    private static final Pattern SIZE =
            Pattern.compile(NUMBER + "\\h*(?:([kKMGT]|(?i:[kmgt](?:ib?|b)))|(?i:b|bytes?))?");

    /** Units by the pattern of their names. A capital M may mean months. */
    private static final Map<Pattern, ChronoUnit> UNITS = Map.of(
            Pattern.compile("(?i)ns"),
            ChronoUnit.NANOS,
            Pattern.compile("(?i)[uµμ]s"),
            ChronoUnit.MICROS,
            Pattern.compile("(?i)ms|msecs?|millis|milliseconds?"),
            ChronoUnit.MILLIS,
            Pattern.compile("(?i)s|secs?|seconds?"),
            ChronoUnit.SECONDS,
            Pattern.compile("m|(?i:mins?|minutes?)"),
            ChronoUnit.MINUTES,
            Pattern.compile("(?i)h|hrs?|hours?"),
            ChronoUnit.HOURS,
            Pattern.compile("(?i)d|days?"),
            ChronoUnit.DAYS,
            Pattern.compile("(?i)w|weeks?"),
            ChronoUnit.WEEKS);

    private UnitParser() {}

    /** Returns a duration, which is not negative; empty if the text is not a duration. */
    public static Optional<Duration> duration(String text) {
        String parts = text.strip();
        if (ISO_8601.matcher(parts).matches()) {
            parts = parts.replaceAll("[PT]", "").toLowerCase(Locale.ROOT);
        }
        if (parts.isEmpty() || parts.length() > MAX_CHARACTERS) {
            return Optional.empty();
        }
        return (parts.equals("0") ? Optional.of(BigDecimal.ZERO) : nanos(parts))
                .filter(nanos -> isWhole(nanos) && nanos.compareTo(MAX_NANOS) <= 0)
                .map(nanos -> nanos.divideAndRemainder(BigDecimal.TEN.pow(9)))
                .map(split -> Duration.ofSeconds(split[0].longValue(), split[1].longValue()));
    }

    private static Optional<BigDecimal> nanos(String parts) {
        BigDecimal sum = BigDecimal.ZERO;
        Matcher part = PART.matcher(parts);
        for (int end = 0; end < parts.length(); end = part.end()) {
            String name = part.find() ? part.group(2) : "";
            Optional<Duration> unit = UNITS.entrySet().stream()
                    .filter(each -> each.getKey().matcher(name).matches())
                    .map(each -> each.getValue().getDuration())
                    .findAny();
            if (unit.isEmpty()) {
                return Optional.empty();
            }
            sum = sum.add(
                    number(part.group(1)).multiply(BigDecimal.valueOf(unit.get().toNanos())));
        }
        return Optional.of(sum);
    }

    /** Returns a size, rounded up to bytes, and at most the largest long; empty if the text is not a size. */
    public static Optional<Long> size(String text) {
        Matcher size = SIZE.matcher(text.strip());
        if (text.length() > MAX_CHARACTERS || !size.matches()) {
            return Optional.empty();
        }
        if (size.group(2) == null) {
            return count(size.group(1));
        }
        String unit = size.group(2).toLowerCase(Locale.ROOT);
        BigDecimal factor =
                BigDecimal.valueOf(unit.contains("i") ? 1024 : 1000).pow("kmgt".indexOf(unit.charAt(0)) + 1);
        return Optional.of(saturated(number(size.group(1)).multiply(factor)));
    }

    /** Returns a whole number; empty if the text is none, or if its point may separate thousands, as in 20.000. */
    static Optional<Long> count(String text) {
        return Optional.of(text.strip())
                .filter(digits -> digits.length() <= MAX_CHARACTERS
                        && digits.matches("[-+]?" + NUMBER)
                        && !digits.endsWith(".000"))
                .map(UnitParser::number)
                .filter(UnitParser::isWhole)
                .map(UnitParser::saturated);
    }

    /** Returns a duration as Go writes it, without parts that are zero. */
    static String format(Duration duration) {
        return duration.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }

    /** Returns a size in the largest unit that divides it. */
    static String format(long bytes) {
        int unit = Math.min(Long.numberOfTrailingZeros(bytes) / 10, 3);
        return (bytes >> (10 * unit)) + List.of("", "KiB", "MiB", "GiB").get(unit);
    }

    private static BigDecimal number(String digits) {
        return new BigDecimal(digits.replace("_", ""));
    }

    private static boolean isWhole(BigDecimal number) {
        return number.stripTrailingZeros().scale() <= 0;
    }

    private static long saturated(BigDecimal number) {
        BigDecimal most = BigDecimal.valueOf(Long.MAX_VALUE);
        return number.setScale(0, RoundingMode.CEILING)
                .min(most)
                .max(most.negate())
                .longValueExact();
    }
}
