// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import com.google.protobuf.ByteString;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.protocol.v1.Value;
import java.util.function.Function;

/** A codec that encodes values as opaque bytes, with its name beside them. */
public record OpaqueCodec<T>(String name, Function<T, byte[]> write, Function<byte[], T> read)
        implements ValueCodec<T> {
    /**
     * Checks the name.
     *
     * @throws IllegalArgumentException if the name is empty
     */
    public OpaqueCodec {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("The name of a codec is empty. Specify a name that all clients use.");
        }
    }

    @Override
    public Value encode(T value, int depth) {
        return WireValues.opaque(name, ByteString.copyFrom(write.apply(value)));
    }

    @Override
    public T decode(Value value, int depth) {
        if (!value.getOpaque().getCodec().equals(name)) {
            throw new DecodingException("Expected a value of codec '" + name + "' and found "
                    + (value.hasOpaque() ? "one of '" + value.getOpaque().getCodec() + "'" : value.getKindCase())
                    + ". Decode it with the codec that has encoded it.");
        }
        return read.apply(value.getOpaque().getPayload().toByteArray());
    }
}
