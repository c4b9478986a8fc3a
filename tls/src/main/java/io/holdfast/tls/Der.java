// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;

/** Element of ASN.1 in DER. Malformed input causes an {@link IllegalArgumentException}. */
final class Der {
    static final int INTEGER = 0x02;
    static final int OCTETS = 0x04;
    static final int SEQUENCE = 0x30;

    final int tag;
    final byte[] content;

    private Der(int tag, byte[] content) {
        this.tag = tag;
        this.content = content;
    }

    /** Returns the first element in these bytes. */
    static Der of(byte[] bytes) {
        return new Der(SEQUENCE, bytes).at(0);
    }

    /** Returns a child. */
    Der at(int index) {
        return child(index).orElseThrow(() -> new IllegalArgumentException("an element is missing"));
    }

    /** Returns a child; empty if there are fewer. */
    Optional<Der> child(int index) {
        ByteBuffer in = ByteBuffer.wrap(content);
        for (int position = 0; in.remaining() >= 2; position++) {
            int type = Byte.toUnsignedInt(in.get());
            int first = Byte.toUnsignedInt(in.get());
            byte[] body = take(in, first < 0x80 ? first : new BigInteger(1, take(in, first - 0x80)).intValue());
            if (position == index) {
                return Optional.of(new Der(type, body));
            }
        }
        return Optional.empty();
    }

    private static byte[] take(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException("an element ends early");
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    String hex() {
        return HexFormat.of().formatHex(content);
    }

    /** Returns the bytes of an element whose content is these parts. */
    static byte[] encode(int tag, byte[]... parts) {
        int length = Stream.of(parts).mapToInt(part -> part.length).sum();
        int digits = (Integer.SIZE - Integer.numberOfLeadingZeros(length | 1) + 7) / 8;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length >= 0x80) {
            out.write(0x80 + digits);
        }
        for (int digit = digits - 1; digit >= 0; digit--) {
            out.write(length >> (8 * digit));
        }
        Stream.of(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
