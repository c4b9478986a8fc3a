// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import com.google.protobuf.ByteString;
import io.holdfast.client.codec.OpaqueFormat;
import io.holdfast.protocol.v1.Value;

/** The codec of an {@link OpaqueFormat}. */
public final class FormatCodec<T> implements ValueCodec<T> {
    private final OpaqueCodec<T> plain;
    private final OpaqueFormat<T> format;
    private final boolean isStrict;

    /**
     * Creates the codec.
     *
     * @throws IllegalArgumentException if the name is empty
     */
    public FormatCodec(String name, OpaqueFormat<T> format) {
        this(new OpaqueCodec<>(name, format::write, format::read), format, false);
    }

    private FormatCodec(OpaqueCodec<T> plain, OpaqueFormat<T> format, boolean isStrict) {
        this.plain = plain;
        this.format = format;
        this.isStrict = isStrict;
    }

    @Override
    public Value encode(T value, int depth) {
        byte[] written = format.write(value);
        if (isStrict) {
            try {
                format.check(value, written);
            } catch (IllegalArgumentException e) {
                throw new RoundTrip.ChangedPart(String.valueOf(e.getMessage()));
            }
        }
        Value opaque = WireValues.opaque(plain.name(), ByteString.copyFrom(written));
        Variants.reportBytes(opaque, ByteString.copyFrom(format.canonical(written)));
        return opaque;
    }

    @Override
    public T decode(Value value, int depth) {
        return plain.decode(value, depth);
    }

    @Override
    public ValueCodec<T> strict() {
        return new FormatCodec<>(plain, format, true);
    }
}
