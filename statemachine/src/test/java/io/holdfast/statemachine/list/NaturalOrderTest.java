// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.TestValues;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class NaturalOrderTest {
    private final Comparator<Value> order = NaturalOrder.of(Value.KindCase.INTEGER, false);
    private final Random random = new Random(1);

    @Test
    void integers_ofAnySize_compareAsNumbers() {
        for (int i = 0; i < 20_000; i++) {
            BigInteger a = number();
            BigInteger b = random.nextInt(4) == 0 ? a.add(BigInteger.valueOf(random.nextInt(3) - 1)) : number();

            assertThat(Integer.signum(order.compare(TestValues.integer(a), TestValues.integer(b))))
                    .as("%s and %s", a, b)
                    .isEqualTo(a.compareTo(b));
        }
    }

    /** Compares so often that a read of the large number for each comparison would copy a terabyte. */
    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void comparison_readsNoMoreThanTheSmallerInteger() {
        Value large = TestValues.integer(BigInteger.ONE.shiftLeft(8_000_000));

        assertThat(IntStream.range(0, 1_000_000).allMatch(i -> order.compare(TestValues.integer(i), large) < 0))
                .isTrue();
    }

    private BigInteger number() {
        BigInteger size = new BigInteger(60 + random.nextInt(24), random);
        return random.nextBoolean() ? size : size.negate();
    }
}
