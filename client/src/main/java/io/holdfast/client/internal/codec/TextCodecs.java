// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import java.math.BigDecimal;
import java.net.URI;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Codecs of classes of the JDK that are encoded as text. A codec that the application has registered for one of these
 * classes takes precedence, because stored values have its form.
 */
final class TextCodecs {
    /** Unlike {@link YearMonth#toString}, it writes the sign that the parser requires after the year 9999. */
    private static final DateTimeFormatter YEAR_MONTH = DateTimeFormatter.ofPattern("uuuu-MM", Locale.ROOT);

    private static final DateTimeFormatter YEAR = DateTimeFormatter.ofPattern("uuuu", Locale.ROOT);

    /** Maximum length of a BigDecimal in characters, because its parser takes quadratic time. */
    private static final int MAX_DECIMAL_CHARS = 10_000;

    private static final Pattern ESCAPE = Pattern.compile("%\\p{XDigit}{2}");

    private static final Map<Class<?>, ValueCodec<?>> BY_TYPE = Map.ofEntries(
            text(BigDecimal.class, BigDecimal::toString, TextCodecs::decimal),
            text(URI.class, TextCodecs::canonical, URI::create),
            text(Duration.class, Duration::toString, Duration::parse),
            text(Period.class, Period::toString, Period::parse),
            text(LocalDate.class, LocalDate::toString, LocalDate::parse),
            text(LocalTime.class, LocalTime::toString, LocalTime::parse),
            text(LocalDateTime.class, LocalDateTime::toString, LocalDateTime::parse),
            text(OffsetTime.class, OffsetTime::toString, OffsetTime::parse),
            text(OffsetDateTime.class, OffsetDateTime::toString, OffsetDateTime::parse),
            text(ZonedDateTime.class, ZonedDateTime::toString, TextCodecs::zoned),
            text(Year.class, YEAR::format, text -> Year.parse(text, YEAR)),
            text(YearMonth.class, YEAR_MONTH::format, text -> YearMonth.parse(text, YEAR_MONTH)),
            text(MonthDay.class, MonthDay::toString, MonthDay::parse),
            text(ZoneId.class, ZoneId::getId, ZoneId::of),
            text(ZoneOffset.class, ZoneOffset::getId, ZoneOffset::of));

    private static final Map<String, Class<?>> BY_NAME =
            BY_TYPE.keySet().stream().collect(Collectors.toUnmodifiableMap(Class::getSimpleName, type -> type));

    private TextCodecs() {}

    /** Returns the codec of a type, or null if this class does not support it. */
    static @Nullable ValueCodec<?> of(Class<?> type) {
        return BY_TYPE.get(type);
    }

    /** Returns the supported type with this simple name, or null if there is none. */
    static @Nullable Class<?> named(String simpleName) {
        return BY_NAME.get(simpleName);
    }

    private static <T> Map.Entry<Class<?>, ValueCodec<?>> text(
            Class<T> type, Function<T, String> format, Function<String, T> parse) {
        return Map.entry(
                type,
                new PlainCodec<T>(
                        "a " + type.getSimpleName() + " as text",
                        value -> WireValues.text(formatted(value, format, parse)),
                        value -> value.hasText() ? parsed(value.getText(), parse) : null));
    }

    /** Returns the text of a value. Refuses a value that its text does not restore, such as a URI from odd parts. */
    private static <T> String formatted(T value, Function<T, String> format, Function<String, T> parse) {
        String text = format.apply(value);
        if (!parsed(text, parse).equals(value)) {
            throw new IllegalArgumentException("The " + value.getClass().getName() + " " + value
                    + " is not equal to the value that its text stands for. Store it as a String.");
        }
        return text;
    }

    private static BigDecimal decimal(String text) {
        if (text.length() > MAX_DECIMAL_CHARS) {
            throw new IllegalArgumentException("This BigDecimal has " + text.length() + " characters, and the limit is "
                    + MAX_DECIMAL_CHARS + ". Round it, or register a codec for BigDecimal.");
        }
        return new BigDecimal(text);
    }

    private static <T> T parsed(String text, Function<String, T> parse) {
        try {
            return parse.apply(text);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Parses the zone by itself, because {@link ZonedDateTime#parse} does not return each zone unchanged. */
    private static ZonedDateTime zoned(String text) {
        int zone = text.indexOf('[');
        if (zone < 0 || !text.endsWith("]")) {
            return OffsetDateTime.parse(text).toZonedDateTime();
        }
        OffsetDateTime time = OffsetDateTime.parse(text.substring(0, zone));
        return ZonedDateTime.ofInstant(
                time.toLocalDateTime(), time.getOffset(), ZoneId.of(text.substring(zone + 1, text.length() - 1)));
    }

    /** Returns the same text for equal URIs. They may differ in the case of scheme, host and escapes, for example. */
    private static String canonical(URI uri) {
        String scheme = uri.getScheme() == null ? "" : uri.getScheme().toLowerCase(Locale.ROOT) + ":";
        String rest = uri.isOpaque()
                ? part("", uri.getRawSchemeSpecificPart(), "")
                : authority(uri) + part("", uri.getRawPath(), "") + part("?", uri.getRawQuery(), "");
        return scheme + rest + part("#", uri.getRawFragment(), "");
    }

    private static String authority(URI uri) {
        if (uri.getHost() != null) {
            return "//" + part("", uri.getRawUserInfo(), "@") + uri.getHost().toLowerCase(Locale.ROOT)
                    + (uri.getPort() < 0 ? "" : ":" + uri.getPort());
        }
        boolean needsEmptyOne = uri.getRawPath().startsWith("//")
                || (uri.isAbsolute() && uri.getRawPath().isEmpty());
        return uri.getRawAuthority() == null && needsEmptyOne ? "//" : part("//", uri.getRawAuthority(), "");
    }

    private static String part(String before, @Nullable String raw, String after) {
        return raw == null
                ? ""
                : before
                        + ESCAPE.matcher(raw)
                                .replaceAll(escape -> escape.group().toUpperCase(Locale.ROOT))
                        + after;
    }
}
