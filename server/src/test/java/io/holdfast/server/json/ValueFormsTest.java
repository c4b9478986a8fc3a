// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.NullValue;
import io.holdfast.protocol.v1.Value;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ValueFormsTest {
    private final Random random = new Random(1);

    @Test
    void anyValue_returnsWithTheSameBytes() {
        for (int i = 0; i < 2_000; i++) {
            Value value = value(3);
            String json = ValueWriter.exact(value, Long::toString).text();

            assertThat(new ValueReader(Long::parseLong)
                            .read(ValueReader.parse(json))
                            .toByteArray())
                    .as(json)
                    .isEqualTo(value.toByteArray());
        }
    }

    @Test
    void exactPreview_isReadAsTheSameValue() {
        int exact = 0;
        for (int i = 0; i < 2_000; i++) {
            Value value = value(3);
            ValueWriter preview = ValueWriter.preview(value, 100);
            assertThat(preview.text()).hasSizeLessThanOrEqualTo(100).doesNotContain("\n", "\033");
            if (preview.isExact()) {
                exact++;
                assertThat(plain(preview.text())).isEqualTo(value);
            }
        }
        assertThat(exact).isBetween(500, 1_900);
    }

    @Test
    void textThatWouldChange_isRefused() {
        for (String text : List.of(
                "",
                "1 2",
                "[1",
                "{\"a\":1,\"a\":2}",
                "1e999",
                "1e99999999999",
                "0.12345678901234567890123",
                "\"\\ud800\"",
                "[".repeat(9_000))) {
            assertThatIllegalArgumentException().as(text).isThrownBy(() -> plain(text));
        }
    }

    private static Value plain(String text) {
        return ValueReader.PLAIN.read(ValueReader.parse(text));
    }

    private Value value(int depth) {
        Value.Builder value = Value.newBuilder();
        ByteString bytes = ByteString.copyFrom(
                new BigInteger(random.nextInt(4_000), random).setBit(70).toByteArray());
        switch (random.nextInt(depth == 0 ? 11 : 20)) {
            case 0 -> value.setNull(NullValue.NULL_VALUE);
            case 1 -> value.setBoolean(random.nextBoolean());
            case 2 -> value.setInteger(random.nextLong() >> random.nextInt(64));
            case 3 -> value.setReal(Double.longBitsToDouble(random.nextLong() >> random.nextInt(20)));
            case 4 -> value.setReal(Math.scalb(1.0, random.nextInt(-1_100, 1_100)));
            case 5 -> value.setBigInteger(bytes);
            case 6 -> value.setBinary(bytes);
            case 7, 8 ->
                value.setText(
                        List.of("", "$", "$map", "\r\n").get(random.nextInt(4)) + (char) random.nextInt(0x2100) + "😀");
            case 9 -> value.getReferenceBuilder().setObject(random.nextInt(99)).setKind(random.nextInt(3));
            case 10 -> value.getOpaqueBuilder().setPayload(bytes).setCodec("c").setCanonical(random.nextBoolean());
            case 11, 12, 13, 14 ->
                value.getListBuilder()
                        .setFlavorValue(random.nextInt(4))
                        .addAllElements(some(depth).toList());
            default -> {
                MapValue.Builder map = value.getMapBuilder();
                some(depth)
                        .distinct()
                        .forEach(key -> map.addEntriesBuilder().setKey(key).setValue(value(depth - 1)));
            }
        }
        return value.build();
    }

    private Stream<Value> some(int depth) {
        return Stream.generate(() -> value(depth - 1)).limit(random.nextInt(3));
    }
}
