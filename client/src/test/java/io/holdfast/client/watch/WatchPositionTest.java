// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the text of a position. */
class WatchPositionTest {
    @Test
    void text_isParsedToTheSamePosition() {
        assertThat(new WatchPosition("c1", 47)).hasToString("47@c1");
        Random random = new Random(1);
        for (int i = 0; i < 1_000; i++) {
            int[] id = random.ints(1 + random.nextInt(256), '!', '~' + 1).toArray();
            WatchPosition position =
                    new WatchPosition(new String(id, 0, id.length), random.nextLong() >>> (1 + random.nextInt(63)));
            assertThat(WatchPosition.parse(position.toString())).isEqualTo(position);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7", "7@", "@c", "-1@c", "+1@c", "7@c\n", "7@a b", "9223372036854775808@c"})
    void otherText_isRefused(String text) {
        assertThatThrownBy(() -> WatchPosition.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("REVISION@CLUSTER");
    }
}
