// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.Codecs;
import io.holdfast.client.codec.Codec;
import io.holdfast.protocol.Limits;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;

/** Stores the numbers of a script as large values, which have the same equality and order. */
final class PaddedNumbers {
    /** The only number that gets the full size. A command has room for two of it. */
    static final long LARGE = 9;

    /** Maximum size of the other numbers, so that each can be a key, and dozens fit into a command. */
    private static final int MOST_OTHER_BYTES = 32 << 10;

    /** Padding that does not compress. */
    private static final byte[] NOISE = new byte[Limits.VALUE_BYTES];

    static {
        new Random(1).nextBytes(NOISE);
    }

    private PaddedNumbers() {}

    /** Returns a codec for numbers from 0 on. It reads a damaged value as -1, which no script predicts. */
    static Codec<Long> codec(int bytes) {
        if (bytes <= Long.BYTES) {
            return Codecs.of(Long.class);
        }
        return Codecs.mapping(Codecs.of(byte[].class), number -> pad(number, bytes), value -> {
            long number = ByteBuffer.wrap(value).getLong();
            return Arrays.equals(value, pad(number, bytes)) ? number : -1;
        });
    }

    private static byte[] pad(long number, int bytes) {
        byte[] value = Arrays.copyOf(NOISE, number == LARGE ? bytes : Math.min(bytes, MOST_OTHER_BYTES));
        ByteBuffer.wrap(value).putLong(number);
        return value;
    }
}
