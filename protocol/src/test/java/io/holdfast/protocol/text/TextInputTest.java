// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TextInputTest {
    @Test
    void anyText_isTheSameInEachEncoding() throws IOException {
        Random random = new Random(1);
        for (int round = 0; round < 500; round++) {
            int[] points = random.ints(random.nextInt(20), ' ', 0x20000)
                    .filter(point -> point < 0xD800 || point > 0xFFFF)
                    .toArray();
            String text = new String(points, 0, points.length);
            assertThat(TextInput.decode(text.getBytes(UTF_8))).isEqualTo(text);
            for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
                byte[] saved = ("\uFEFF" + text + "\r\n").getBytes(charset);
                assertThat(TextInput.decode(saved)).isEqualTo(text + "\r\n");
                assertThat(TextInput.firstLine(new ByteArrayInputStream(saved))).isEqualTo(text);
            }
        }
    }

    @Test
    void otherEncodings_areRefused() {
        for (byte[] bytes : List.of("café".getBytes(ISO_8859_1), "cafe".getBytes(UTF_16LE))) {
            assertThatThrownBy(() -> TextInput.decode(bytes)).isInstanceOf(CharacterCodingException.class);
        }
    }

    @Test
    void largeInput_isRefusedBeforeItsEnd() throws IOException {
        InputStream in = new ByteArrayInputStream(new byte[1 << 20]);

        assertThatThrownBy(() -> TextInput.bytes(in, 10)).hasMessage("is larger than the limit of 10 bytes");
        assertThatThrownBy(() -> TextInput.firstLine(in)).hasMessageContaining("65536 bytes");
        assertThat(in.available()).isPositive();
        assertThat(TextInput.bytes(new ByteArrayInputStream(new byte[10]), 10)).hasSize(10);
    }
}
