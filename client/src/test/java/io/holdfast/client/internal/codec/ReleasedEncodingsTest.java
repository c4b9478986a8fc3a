// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.Codecs;
import io.holdfast.client.codec.Codec;
import io.holdfast.client.codec.EncodedValue;
import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.v1.Value;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks the bytes that the client of f43cbf8 has written for unsorted maps, and the fingerprints of these values. */
class ReleasedEncodingsTest {
    private static final String MAP = "ShYKCQoDMgFiEgIYAgoJCgMyAWESAhgC";
    private static final String STOCK = "Wm8KRHJlY29yZDppby5ob2xkZmFzdC5jbGllbnQuaW50ZXJuYWwuY29kZWMuUmVsZWFzZWRFbmNv"
            + "ZGluZ3NUZXN0JFN0b2NrEidKJQojCgcyBWl0ZW1zEhhKFgoJCgMyAWISAhgCCgkKAzIBYRICGAI=";
    private static final String SHELVES =
            "SkEKPwoFMgNhbGwSNkI0ChhKFgoJCgMyAWISAhgCCgkKAzIBYxICGAIKGEoWCgkKAzIBZBICGAIKCQoDMgFhEgIYAg==";

    record Stock(Map<String, Long> items) {}

    record Shelves(Set<Map<String, Long>> all) {}

    private static Map<String, Long> map(String first, String second) {
        Map<String, Long> map = new LinkedHashMap<>();
        map.put(first, 1L);
        map.put(second, 1L);
        return map;
    }

    private static <T> void assertAsReleased(Codec<T> codec, T value, String released, String fingerprint) {
        byte[] bytes = Base64.getDecoder().decode(released);
        T read = codec.decode(Codecs.parse(bytes));
        assertThat(read).isEqualTo(value);
        ContentCodec<T> contents = ContentCodec.of(codec);
        for (Value sent : List.of(contents.encode(value), contents.encodeToMatch(value), contents.encode(read))) {
            assertThat(Fingerprints.without(sent).toByteArray()).isEqualTo(bytes);
            assertThat(HexFormat.of().formatHex(sent.getFingerprint().toByteArray()))
                    .isEqualTo(fingerprint);
        }
    }

    @Test
    void values_areReadAndSentWithTheSameBytes() {
        assertAsReleased(Codecs.standard(), map("b", "a"), MAP, "");
        assertAsReleased(Codecs.standard(), new Stock(map("b", "a")), STOCK, "061f8061422e61cded55964d568fe7d2");
        Shelves shelves = new Shelves(Set.of(map("d", "a"), map("b", "c")));
        assertAsReleased(Codecs.of(Shelves.class), shelves, SHELVES, "f1b5391c153245a0c2b2ffe5842f263f");
    }

    @Test
    void encodedValue_hasTheSameBytes_andEqualsThoseOfAnotherOrder() {
        EncodedValue released = Codecs.parse(Base64.getDecoder().decode(STOCK));
        assertThat(Codecs.standard().encode(new Stock(map("b", "a"))).toByteArray())
                .isEqualTo(released.toByteArray());
        assertThat(Codecs.standard().encode(new Stock(map("a", "b")))).isEqualTo(released);
    }

    @Test
    void bytesThatAnApplicationEmbeds_haveNoFingerprint() {
        Codec<Shelves> inner = Codecs.of(Shelves.class);
        Codec<Shelves> outer = Codecs.opaque(
                "own", value -> inner.encode(value).toByteArray(), bytes -> inner.decode(Codecs.parse(bytes)));

        Value sent = ContentCodec.of(outer).encode(new Shelves(Set.of(map("d", "a"), map("b", "c"))));

        assertThat(sent.getOpaque().getPayload().toByteArray())
                .isEqualTo(Base64.getDecoder().decode(SHELVES));
    }
}
