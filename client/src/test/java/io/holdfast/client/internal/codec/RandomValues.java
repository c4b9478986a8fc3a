// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Creates values of a type. Instances with the same seed create equal values, in forms that depend on their style. */
final class RandomValues {
    private final Random content;

    /** Decides what does not count for equality, such as the order of a set or of a map. */
    private final Random style;

    RandomValues(long seed, long styleSeed) {
        content = new Random(seed);
        style = new Random(styleSeed);
    }

    Object of(DeclaredType type) {
        Class<?> raw = type.raw();
        if (raw == List.class || raw == Collection.class) {
            return some(type.argument(0));
        }
        if (raw == Set.class) {
            return new LinkedHashSet<>(shuffled(some(type.argument(0))));
        }
        if (raw == Map.class) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            some(type.argument(0)).forEach(key -> entries.put(key, of(type.argument(1))));
            Map<Object, Object> reordered = new LinkedHashMap<>();
            shuffled(entries.keySet()).forEach(key -> reordered.put(key, entries.get(key)));
            return reordered;
        }
        if (raw == Optional.class) {
            return content.nextBoolean() ? Optional.empty() : Optional.of(of(type.argument(0)));
        }
        if (raw.isArray()) {
            List<Object> elements = some(type.argument(0));
            Object array = Array.newInstance(raw.getComponentType(), elements.size());
            for (int i = 0; i < elements.size(); i++) {
                Array.set(array, i, elements.get(i));
            }
            return array;
        }
        if (raw.isEnum()) {
            return pick(raw.getEnumConstants());
        }
        if (raw.isRecord()) {
            return record(type);
        }
        return raw.isInterface() ? of(type.subtype(pick(raw.getPermittedSubclasses()))) : scalar(raw);
    }

    private List<Object> some(DeclaredType type) {
        return Stream.generate(() -> of(type)).limit(content.nextInt(4)).toList();
    }

    private List<Object> shuffled(Collection<Object> elements) {
        List<Object> copy = new ArrayList<>(elements);
        Collections.shuffle(copy, style);
        return copy;
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[content.nextInt(choices.length)];
    }

    private String either(String one, String other) {
        return style.nextBoolean() ? one : other;
    }

    private Object record(DeclaredType type) {
        RecordComponent[] components = type.raw().getRecordComponents();
        try {
            Constructor<?> constructor = type.raw()
                    .getDeclaredConstructor(Arrays.stream(components)
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new));
            return constructor.newInstance(Arrays.stream(components)
                    .map(each -> of(type.member(each.getGenericType())))
                    .toArray());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type.raw().getName(), e);
        }
    }

    private Object scalar(Class<?> type) {
        long number = pick(content.nextLong(), (long) content.nextInt(200) - 100, Long.MIN_VALUE, Long.MAX_VALUE);
        return switch (type.getSimpleName()) {
            case "Boolean" -> number % 2 == 0;
            case "Byte" -> (byte) number;
            case "Short" -> (short) number;
            case "Integer" -> (int) number;
            case "Long" -> number;
            case "Float" -> Float.intBitsToFloat((int) number);
            case "Double" -> pick(number / 7.0, -0.0, -1.5, nan());
            case "Character" -> (char) content.nextInt(0xd000);
            case "String" -> pick("", "€𝄞", "text " + number);
            case "BigInteger" -> BigInteger.valueOf(number).shiftLeft(pick(0, 1, 70));
            case "BigDecimal" -> BigDecimal.valueOf(number, content.nextInt(60) - 30);
            case "UUID" -> new UUID(number, content.nextLong());
            case "URI" -> uri();
            case "Duration" -> Duration.ofSeconds(number, pick(0, 1, 500_000_000, 999_999_999));
            case "Period" -> Period.of((int) number, content.nextInt(30) - 15, content.nextInt());
            default -> time(type);
        };
    }

    private double nan() {
        return style.nextBoolean() ? Double.NaN : Double.longBitsToDouble(0xfff8_0000_0000_0000L);
    }

    private URI uri() {
        String host = either("Example.ORG", "example.org") + pick("", either(":80", ":080"));
        String path = pick("", "/", "/a/../B", "//x", either("/%c3%a4", "/%C3%A4"));
        String end = pick("", "?", either("?q=%2f", "?q=%2F")) + pick("", "#", "#F");
        return URI.create(pick(
                either("HTTP://", "http://") + pick("", "User@") + host + path + end,
                "s3://Under_Score" + path + end,
                "http://" + either("[::A]", "[::a]") + path,
                either("file:///", "file:/") + "tmp" + end,
                "file:////share",
                either("MAILTO:a%2b@B", "mailto:a%2B@B"),
                "relative" + path + end));
    }

    private Object time(Class<?> type) {
        LocalDate day =
                pick(LocalDate.MIN, LocalDate.MAX, LocalDate.ofEpochDay(content.nextInt(9_000_000) - 4_000_000L));
        LocalDateTime local = pick(
                day.atTime(LocalTime.ofNanoOfDay(content.nextLong(86_400_000_000_000L))),
                day.atStartOfDay(),
                LocalDateTime.parse("2026-10-25T02:30")); // occurs twice in Berlin
        ZoneOffset offset = ZoneOffset.ofTotalSeconds(pick(0, 3_600, content.nextInt(100_000) - 50_000));
        ZoneId zone = pick(offset, ZoneId.of(pick("Europe/Berlin", "UTC", "GMT0", "UTC+01:00", "Etc/GMT+5")));
        ZonedDateTime zoned = local.withYear(local.getYear() % 100_000).atZone(zone);
        Map<Class<?>, Object> values = Map.ofEntries(
                Map.entry(Instant.class, zoned.toInstant()),
                Map.entry(LocalDate.class, day),
                Map.entry(LocalTime.class, local.toLocalTime()),
                Map.entry(LocalDateTime.class, local),
                Map.entry(OffsetTime.class, local.toLocalTime().atOffset(offset)),
                Map.entry(OffsetDateTime.class, local.atOffset(offset)),
                Map.entry(ZonedDateTime.class, pick(zoned, zoned.withLaterOffsetAtOverlap())),
                Map.entry(Year.class, Year.from(day)),
                Map.entry(YearMonth.class, YearMonth.from(day)),
                Map.entry(MonthDay.class, MonthDay.from(day)),
                Map.entry(ZoneId.class, zone),
                Map.entry(ZoneOffset.class, offset));
        return values.get(type);
    }
}
