// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.Codecs;
import io.holdfast.client.codec.Codec;
import io.holdfast.client.codec.StandardCodec;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.Opaque;
import io.holdfast.protocol.v1.Value;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks the encodings that clusters have stored. The values are built by hand, so that no codec can change them. */
class StoredEncodingsTest {
    record Box<T>(T value) {}

    record Point(int x) {}

    record Boxes(Box<Integer> integer, Box<Point> point, Box<UUID> id, Box<Set<String>> set, Box<Box<Short>> box) {}

    record Stock(Map<String, Long> items) {}

    record Shelves(Set<Map<String, Long>> all) {}

    record Price(BigDecimal amount) {}

    private static final Value ONE = WireValues.integer(1);
    private static final Value UNSORTED = map("b", ONE, "a", ONE);

    private static Value map(Object... keysAndValues) {
        List<MapEntry> entries = new ArrayList<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            entries.add(MapEntry.newBuilder()
                    .setKey(WireValues.text((String) keysAndValues[i]))
                    .setValue((Value) keysAndValues[i + 1])
                    .build());
        }
        return Value.newBuilder()
                .setMap(MapValue.newBuilder().addAllEntries(entries))
                .build();
    }

    private static Value list(Value... elements) {
        return Value.newBuilder()
                .setList(ListValue.newBuilder().addAllElements(List.of(elements)))
                .build();
    }

    private static Value opaque(String tag, Value payload) {
        return Value.newBuilder()
                .setOpaque(Opaque.newBuilder().setCodec(tag).setPayload(payload.toByteString()))
                .build();
    }

    private static Map<String, Long> unsorted() {
        Map<String, Long> map = new LinkedHashMap<>();
        map.put("b", 1L);
        map.put("a", 1L);
        return map;
    }

    @Test
    void typeArguments_haveTheFormOfTheStandardCodec() {
        UUID id = new UUID(1, 2);
        Value stored = map(
                "integer", map("value", ONE),
                "point", map("value", opaque("record:" + Point.class.getName(), map("x", ONE))),
                "id", map("value", opaque("uuid", WireValues.text(id.toString()))),
                "set", map("value", list(WireValues.text("a"))),
                "box", map("value", opaque("record:" + Box.class.getName(), map("value", ONE))));
        Boxes boxes = new Boxes(
                new Box<>(1),
                new Box<>(new Point(1)),
                new Box<>(id),
                new Box<>(Set.of("a")),
                new Box<>(new Box<>((short) 1)));
        ValueCodec<Boxes> codec = ValueCodec.of(Codecs.of(Boxes.class));

        assertThat(codec.decode(stored, 1)).isEqualTo(boxes);
        assertThat(codec.encode(boxes, 1)).isEqualTo(stored);
    }

    @SuppressWarnings("unchecked") // the codec of the value's own class
    private static Codec<Object> typed(Object value) {
        return (Codec<Object>) Codecs.of(value.getClass());
    }

    private static void assertStored(Codec<Object> codec, Object value, Value stored) {
        assertThat(codec.encode(value).toByteArray()).isEqualTo(stored.toByteArray());
        assertThat(codec.decode(new WireValue(stored))).isEqualTo(value);
    }

    private static void assertStored(Object value, Value stored) {
        assertStored(typed(value), value, stored);
        assertStored(
                Codecs.standard().objects(),
                value,
                opaque("record:" + value.getClass().getName(), stored));
    }

    @Test
    void maps_keepTheirOrder_alsoInOpaqueValuesAndSets() {
        assertStored(new Stock(unsorted()), map("items", UNSORTED));
        assertStored(new Shelves(Set.of(unsorted())), map("all", list(UNSORTED)));
        assertStored(new Box<>(unsorted()), map("value", UNSORTED));
    }

    @Test
    void nan_keepsItsBits() {
        double nan = Double.longBitsToDouble(0xfff8_0000_0000_0001L);
        assertStored(
                new Box<>(nan), map("value", Value.newBuilder().setReal(nan).build()));
    }

    @Test
    void nullInPlaceOfAnOptional_staysNull() {
        record Gaps(List<Optional<Long>> all) {}
        assertStored(new Gaps(Arrays.asList(null, Optional.of(1L))), map("all", list(WireValues.NULL, ONE)));
    }

    @Test
    void classOfListsAsAnArgument_isAccepted() {
        record Concrete(Box<ArrayList<Long>> box) {}
        assertStored(new Concrete(new Box<>(new ArrayList<>(List.of(1L)))), map("box", map("value", list(ONE))));
    }

    @Test
    @SuppressWarnings("unchecked") // another writer may have stored any type
    void valueThatDoesNotFitItsArgument_isWrittenAndRead() {
        record Count(Box<Integer> box) {}
        Map.of(1L << 40, WireValues.integer(1L << 40), "a", WireValues.text("a"), List.of(1L), list(ONE))
                .forEach((value, stored) -> assertStored(
                        new Count((Box<Integer>) (Box<?>) new Box<>(value)), map("box", map("value", stored))));
    }

    @Test
    void changedPart_isAccepted_ifTheWholeReturnsEqual() {
        Codec<Object> mapped =
                Codecs.mapping(typed(new Box<>(1)), Box::new, box -> ((Number) ((Box<?>) box).value()).intValue());
        assertStored(mapped, 1, map("value", ONE));
    }

    @Test
    void objectAndUnboundedWildcard_acceptAnInteger() {
        record Loose(List<?> list, Box<Object> box) {}
        Loose loose = new Loose(List.of(1), new Box<>(1));
        assertThat(WireValue.of(typed(loose).encode(loose)))
                .isEqualTo(map("list", list(ONE), "box", map("value", ONE)));
    }

    @Test
    void keys_keepTheirEncodings() {
        ContentCodec<Object> keys = ContentCodec.exactly(typed(new Box<>(1)));
        assertThat(keys.encodeToMatch(new Box<>(1))).isEqualTo(map("value", ONE));
        assertThat(keys.encodeToMatch(new Box<>(Set.of(1)))).isEqualTo(map("value", list(ONE)));
    }

    sealed interface Shape {}

    record Square(int side) implements Shape {}

    @Test
    void jdkAndSealedTypes_haveTheDocumentedForms() {
        Codec<Object> standard = Codecs.standard().objects();
        assertStored(new Price(new BigDecimal("1.10")), map("amount", WireValues.text("1.10")));
        assertStored(standard, Duration.ofMillis(1_500), opaque("jdk:Duration", WireValues.text("PT1.5S")));
        assertStored(standard, Optional.of(1L), opaque("jdk:Optional", ONE));
        assertStored(standard, Optional.empty(), opaque("jdk:Optional", WireValues.NULL));
        assertStored(standard, new int[] {1}, opaque("jdk-array:[I", list(ONE)));
        assertStored(typed(new int[0]), new int[] {1}, list(ONE));
        assertThat(WireValue.of(Codecs.of(Shape.class).encode(new Square(1))))
                .isEqualTo(map("Square", map("side", ONE)));
    }

    @Test
    void registeredName_keepsItsMeaning() {
        StandardCodec own =
                Codecs.standard().with("jdk:Duration", Point.class, point -> new byte[0], bytes -> new Point(1));
        assertThat(own.decode(own.encode(new Point(1)))).isEqualTo(new Point(1));
        assertThatThrownBy(() -> own.encode(Duration.ZERO)).hasMessageContaining("registered for another class");
    }

    @Test
    void registeredCodec_takesPrecedenceOverABuiltInOne() {
        StandardCodec own = Codecs.standard()
                .with(
                        "decimal",
                        BigDecimal.class,
                        each -> each.toString().getBytes(UTF_8),
                        bytes -> new BigDecimal(new String(bytes, UTF_8)));
        Price price = new Price(BigDecimal.TEN);

        Value encoded = ValueCodec.of(own.typed(Price.class)).encode(price, 1);

        assertThat(encoded.getMap().getEntries(0).getValue().getOpaque().getCodec())
                .isEqualTo("decimal");
        assertThat(own.typed(Price.class).decode(new WireValue(encoded))).isEqualTo(price);
        assertThat(own.decode(Codecs.standard().encode(BigDecimal.TEN))).isEqualTo(BigDecimal.TEN);
    }
}
