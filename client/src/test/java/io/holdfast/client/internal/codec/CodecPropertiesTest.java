// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.Codecs;
import io.holdfast.client.codec.Codec;
import io.holdfast.client.codec.EncodedValue;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.v1.Value;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.DayOfWeek;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that values return equal or are refused, and that exactly the equal values have equal encodings. */
class CodecPropertiesTest {
    private static final int SEEDS = 100;

    record Box<T>(T value) {}

    record Pair<A, B>(A first, List<B> second) {}

    record Point(int x, Map<String, Short> labels) {}

    sealed interface Shape {}

    sealed interface Round extends Shape {}

    record Circle(float radius) implements Round {}

    record Polygon(List<Point> corners) implements Shape {}

    enum Blank implements Shape {
        PLAIN,
        WITH_BODY {}
    }

    sealed interface Result<E, T> {}

    record Done<T, E>(T value) implements Result<E, T> {}

    record Failed<E, T>(Set<E> errors) implements Result<E, T> {}

    record Boxes(
            Box<Integer> integer,
            Box<Byte> tiny,
            Box<Float> real,
            Box<Character> letter,
            Box<BigInteger> big,
            Box<Set<String>> set,
            Box<Box<Set<Short>>> nested,
            Box<Point> point,
            Box<List<UUID>> ids,
            Box<Map<Integer, Box<Integer>>> map,
            Box<Optional<Point>> optional,
            Box<Shape> shape,
            Box<Result<Short, Integer>> result,
            Box<ZoneId> zone,
            Box<DayOfWeek> day,
            Pair<Integer, Pair<Float, LocalDate>> pair) {}

    record Containers(
            Collection<Integer> collection,
            List<? extends Set<Integer>> wildcard,
            Optional<Integer> optional,
            Box<List<Optional<Integer>>> optionals,
            Map<String, Double> reals,
            Set<Map<String, Integer>> maps,
            Set<Point> points,
            Map<Shape, Result<Short, Integer>> results) {}

    /** A record of sets whose elements have equal sizes, so that the order within the maps decides their order. */
    record Reordered(
            Set<Map<Boolean, Boolean>> maps,
            Set<Set<Map<Boolean, Boolean>>> sets,
            Set<List<Map<Boolean, Boolean>>> lists,
            Set<Box<Box<Map<Boolean, Boolean>>>> opaque,
            Map<Set<Map<Boolean, Boolean>>, Boolean> keys,
            Set<Double> reals) {}

    record Small(List<Map<Boolean, Boolean>> list, Set<Map<Boolean, Boolean>> set) {}

    static Stream<Class<?>> types() {
        return Stream.of(
                Reordered.class,
                Boxes.class,
                Containers.class,
                Shape.class,
                BigDecimal.class,
                URI.class,
                Instant.class,
                Duration.class,
                Period.class,
                LocalDate.class,
                LocalTime.class,
                LocalDateTime.class,
                OffsetTime.class,
                OffsetDateTime.class,
                ZonedDateTime.class,
                Year.class,
                YearMonth.class,
                MonthDay.class,
                ZoneId.class,
                ZoneOffset.class,
                int[].class,
                char[].class,
                double[][].class,
                byte[][].class,
                Shape[].class,
                URI[].class);
    }

    @SuppressWarnings("unchecked") // each codec gets values of its type
    private static Codec<Object> typed(Class<?> type) {
        return (Codec<Object>) Codecs.standard().refusingChanges().typed(type);
    }

    private static Object random(Class<?> type, int seed, int style) {
        return new RandomValues(seed * 7_919L, seed * 104_729L + style).of(DeclaredType.of(type));
    }

    private static <T> T again(Codec<T> codec, T value) {
        return codec.decode(Codecs.parse(codec.encode(value).toByteArray()));
    }

    @ParameterizedTest
    @MethodSource("types")
    void value_returnsEqual(Class<?> type) {
        for (Codec<Object> codec : List.of(typed(type), Codecs.standard().objects())) {
            for (int seed = 0; seed < SEEDS; seed++) {
                Object value = random(type, seed, 0);
                Object read = again(codec, value);
                assertThat(read).as("seed %d", seed).isEqualTo(value).hasSameClassAs(value);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("types")
    @Tag("slow")
    void equalValues_haveEqualEncodings(Class<?> type) {
        for (Codec<Object> codec : List.of(typed(type), Codecs.standard().objects())) {
            for (int seed = 0; seed < SEEDS; seed++) {
                Object one = random(type, seed, 0);
                Object other = random(type, seed, 1);
                assertThat(Objects.deepEquals(one, other)).as("seed %d", seed).isTrue();
                EncodedValue encoded = codec.encode(one);
                assertThat(codec.encode(other))
                        .as("seed %d", seed)
                        .isEqualTo(encoded)
                        .hasSameHashCodeAs(encoded);
                assertThat(Codecs.parse(codec.encode(other).toByteArray())).isEqualTo(encoded);
                assertThat(isEqualInACluster(codec, one, other))
                        .as("seed %d", seed)
                        .isTrue();
            }
        }
    }

    /** Compares a stored value with a searched one by the rule of {@code values.proto}. */
    private static boolean isEqualInACluster(Codec<Object> codec, Object stored, Object searched) {
        Value a = ContentCodec.of(codec).encode(stored);
        Value b = ContentCodec.of(codec).encodeToMatch(searched);
        return Fingerprints.match(a, b) || content(a).equals(content(b));
    }

    private static Object content(Value value) {
        if (value.hasMap()) {
            return value.getMap().getEntriesList().stream()
                    .collect(Collectors.toMap(entry -> content(entry.getKey()), entry -> content(entry.getValue())));
        }
        return value.hasList()
                ? value.getList().getElementsList().stream()
                        .map(CodecPropertiesTest::content)
                        .toList()
                : Fingerprints.without(value);
    }

    @Test
    void encodings_areEqual_onlyIfTheValuesAre() {
        Codec<Object> typed = typed(Small.class);
        for (Codec<Object> codec : List.of(typed, Codecs.standard().objects())) {
            List<Object> values = IntStream.range(0, 40)
                    .mapToObj(seed -> random(Small.class, seed, seed))
                    .collect(Collectors.toList());
            Map<Boolean, Boolean> one = Map.of(true, true, false, false);
            Map<Boolean, Boolean> other = Map.of(true, false, false, true);
            values.add(new Small(List.of(one, other), Set.of(one, other)));
            values.add(new Small(List.of(other, one), Set.of(one, other)));
            for (Object a : values) {
                for (Object b : values) {
                    assertThat(codec.encode(a).equals(codec.encode(b))).isEqualTo(a.equals(b));
                    assertThat(isEqualInACluster(codec, a, b)).isEqualTo(a.equals(b));
                }
            }
        }
    }

    @Test
    @SuppressWarnings("unchecked") // each codec gets values of its type
    void composedCodecs_encodeEqualValuesEqually_andReturnMapsInTheirOrder() {
        Codec<Object> inner = typed(Reordered.class);
        Codec<Object> mapped = Codecs.mapping(Codecs.standard().objects(), value -> value, value -> value);
        Codec<Object> codec = (Codec<Object>) (Codec<?>) Codecs.mapOf(inner, Codecs.listOf(Codecs.nullable(mapped)));
        for (int seed = 0; seed < SEEDS; seed++) {
            Map<Object, Object> one = new LinkedHashMap<>();
            Map<Object, Object> other = new LinkedHashMap<>();
            for (int i = 0; i < 2; i++) {
                one.put(random(Reordered.class, seed + i, 0), List.of(random(Point.class, seed + i, 0)));
                other.put(random(Reordered.class, seed + 1 - i, 1), List.of(random(Point.class, seed + 1 - i, 1)));
            }
            assertThat(codec.encode(one)).as("seed %d", seed).isEqualTo(codec.encode(other));
            assertThat(isEqualInACluster(codec, one, other)).as("seed %d", seed).isTrue();
            assertThat((Map<Object, Object>) again(codec, other)).containsExactlyEntriesOf(other);
        }
    }

    @Test
    void unknownTypeArgument_returnsEqual_orIsRefused() {
        List<Class<?>> changed = List.of(Byte.class, Short.class, Integer.class, Float.class, Character.class);
        List<Class<?>> kept = List.of(Long.class, Double.class, String.class, UUID.class, URI.class, Boxes.class);
        for (Codec<Object> codec :
                List.of(typed(Box.class), Codecs.standard().refusingChanges().objects())) {
            for (int seed = 0; seed < 10; seed++) {
                for (Class<?> type : changed) {
                    Object value = random(type, seed, 0);
                    List.of(value, List.of(value), Map.of("k", value), Optional.of(value))
                            .forEach(each -> assertRefused(codec, new Box<>(each), "read as another type"));
                }
                for (Class<?> type : kept) {
                    Box<?> box = new Box<>(List.of(Optional.of(random(type, seed, 0))));
                    assertThat(again(codec, box)).as("seed %d", seed).isEqualTo(box);
                }
            }
        }
    }

    @Test
    void unknownTypeArgument_byDefault_returnsAsTheGeneralType() {
        assertThat(again(Codecs.standard().objects(), new Box<>(1))).isEqualTo(new Box<>(1L));
    }

    private static void assertRefused(Codec<Object> codec, Object value, String reason) {
        assertThatThrownBy(() -> codec.encode(value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void valuesThatWouldChange_areRefused() {
        record Mail(Collection<String> to) {}
        record Twice(Optional<Optional<String>> text) {}
        record Gaps(List<Optional<String>> all) {}
        record Numbers(List<? extends Number> all) {}
        record Concrete(Box<ArrayList<Integer>> list, Box<TreeSet<String>> set) {}
        Map.of(
                        new Mail(Set.of("a")), "read as a List",
                        new Twice(Optional.of(Optional.empty())), "read as null",
                        new Gaps(List.of(Optional.empty())), "read as null",
                        new Numbers(List.of(1)), "read as another type",
                        new Concrete(new Box<>(new ArrayList<>(List.of(1))), null), "read as another type",
                        new Concrete(null, new Box<>(new TreeSet<>())), "read as another type",
                        new Box<>(Set.of("a")), "read as another type",
                        new Box<>(BigInteger.ONE), "read as another type")
                .forEach((value, reason) -> assertRefused(typed(value.getClass()), value, reason));
        assertRefused(typed(Object[].class), new String[] {"a"}, "exactly the declared type");
        assertRefused(
                Codecs.standard().refusingChanges().objects(),
                new ArrayList<?>[] {new ArrayList<>()},
                "read as another type");
        assertRefused(typed(BigDecimal.class), new BigDecimal("9".repeat(10_001)), "the limit is 10000");
    }

    @Test
    void refusal_passesThroughComposedCodecs() {
        Codec<Object> boxes = typed(Box.class);
        Box<Integer> box = new Box<>(1);
        List<Runnable> writes = List.of(
                () -> Codecs.listOf(boxes).encode(List.of(box)),
                () -> Codecs.mapOf(boxes, typed(Long.class)).encode(Map.of(box, 1L)),
                () -> Codecs.mapOf(typed(Long.class), boxes).encode(Map.of(1L, box)),
                () -> Codecs.nullable(boxes).encode(box),
                () -> Codecs.<Integer, Object>mapping(boxes, Box::new, read -> (Integer) ((Box<?>) read).value())
                        .encode(1));

        assertThat(writes)
                .allSatisfy(write -> assertThatThrownBy(write::run)
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("read as another type"));
    }

    record Nest<T>(T value, Nest<Map<T, T>> next) {}

    @Test
    @SuppressWarnings({"unchecked", "rawtypes"}) // each level has another type
    void typeThatDoublesWithEachLevel_isCarried() {
        Nest nest = null;
        for (int i = 0; i < 28; i++) {
            nest = new Nest(Map.of(), nest);
        }
        assertThat(again(typed(Nest.class), nest)).isEqualTo(nest);
    }

    @Test
    void genericArray_returnsWithItsArgument() {
        @SuppressWarnings("ArrayRecordComponent")
        record Row<T>(T[] cells) {}
        record Sheet(Row<Integer> row) {}

        Sheet read = again(Codecs.of(Sheet.class), new Sheet(new Row<>(new Integer[] {1, null})));

        assertThat(Arrays.asList(read.row().cells())).containsExactly(1, null);
    }

    @Test
    void valuesThatContainThemselves_areRefused() {
        Object[] array = new Object[1];
        array[0] = array;
        Object chain = "end";
        for (int i = 0; i < 100_000; i++) {
            chain = Optional.of(chain);
        }
        assertRefused(Codecs.standard().refusingChanges().objects(), array, "levels deep");
        assertRefused(Codecs.standard().refusingChanges().objects(), chain, "levels deep");
    }

    @Test
    void valuesOfAnotherType_cannotBeDecoded() {
        EncodedValue wrong = Codecs.standard().encode(Map.of("Triangle", 1L));
        EncodedValue text = Codecs.standard().encode("no such: value");
        types().filter(type -> !type.isRecord()).forEach(type -> {
            assertThatThrownBy(() -> typed(type).decode(wrong)).isInstanceOf(DecodingException.class);
            assertThatThrownBy(() -> typed(type).decode(text)).isInstanceOf(DecodingException.class);
        });
        EncodedValue shapes = Codecs.standard().encode(new Shape[] {new Circle(1)});
        assertThatThrownBy(() -> Codecs.standard().readingOnly().decode(shapes)).isInstanceOf(DecodingException.class);
        EncodedValue longDecimal = Codecs.standard().encode("9".repeat(10_001));
        assertThatThrownBy(() -> typed(BigDecimal.class).decode(longDecimal)).isInstanceOf(DecodingException.class);
    }

    @Test
    void storedNames_selectNoOtherClasses() {
        EncodedValue byClassName = Codecs.standard().encode(Map.of(Circle.class.getName(), Map.of("radius", 1.0)));
        assertThatThrownBy(() -> typed(Shape.class).decode(byClassName)).isInstanceOf(DecodingException.class);
        byte[] texts = Codecs.standard().encode(List.of("a")).toByteArray();
        for (String tag : List.of(
                "jdk:Thread",
                "jdk-array:java.lang.Thread",
                "jdk-array:[Ljava.lang.Thread;",
                "jdk-array:[I",
                "jdk-array:[V",
                "jdk-array:" + "[".repeat(300) + "I")) {
            EncodedValue stored =
                    Codecs.<byte[]>opaque(tag, bytes -> bytes, bytes -> bytes).encode(texts);
            assertThatThrownBy(() -> Codecs.standard().decode(stored), tag).isInstanceOf(DecodingException.class);
        }
    }
}
