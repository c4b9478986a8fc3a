// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.NullValue;
import io.holdfast.protocol.v1.Value;
import java.math.BigInteger;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ValueTextTest {
    @Test
    void exactText_isReadAsTheSameValue() {
        int exact = 0;
        for (int seed = 0; seed < 2_000; seed++) {
            Value value = random(new SplittableRandom(seed), 3);
            ValueText text = new ValueText(value, 100);
            assertThat(text.text()).hasSizeLessThanOrEqualTo(100).doesNotContain("\n", "\033");
            if (text.isExact()) {
                exact++;
                assertThat(ValueParser.parse(text.text())).as("seed %d", seed).isEqualTo(value);
            }
        }
        assertThat(exact).isBetween(1_000, 1_900);
    }

    private static Value random(SplittableRandom random, int depth) {
        Value.Builder value = Value.newBuilder();
        switch (random.nextInt(depth == 0 ? 7 : 9)) {
            case 0 -> value.setInteger(random.nextLong());
            case 1 -> value.setReal(Double.longBitsToDouble(random.nextLong()));
            case 2 ->
                value.setReal(
                        List.of(-0.0, 1.0, 1e20, Double.MIN_VALUE, Double.NaN).get(random.nextInt(5)));
            case 3 ->
                value.setText(new String(
                                random.ints(9, 0, random.nextBoolean() ? 160 : 0x2100)
                                        .toArray(),
                                0,
                                9) + "😀");
            case 4 ->
                value.setBigInteger(ByteString.copyFrom(
                        BigInteger.valueOf(-7).pow(random.nextInt(30, 130)).toByteArray()));
            case 5 -> value.setBinary(ByteString.copyFromUtf8("1"));
            case 6 -> value.setNull(NullValue.NULL_VALUE);
            case 7 -> {
                value.getListBuilder().setFlavorValue(random.nextInt(2));
                random.ints(random.nextInt(3))
                        .forEach(each -> value.getListBuilder().addElements(random(random, depth - 1)));
            }
            default ->
                value.getMapBuilder()
                        .addEntriesBuilder()
                        .setKey(random(random, 0))
                        .setValue(random(random, depth - 1));
        }
        return value.build();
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
            assertThatIllegalArgumentException().as(text).isThrownBy(() -> ValueParser.parse(text));
        }
    }
}
