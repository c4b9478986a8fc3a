// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.codec.EncodedValue;
import io.holdfast.protocol.v1.Value;
import org.jspecify.annotations.Nullable;

/**
 * A codec that converts to protobuf values without a wrapper. All codecs of this client implement this interface.
 *
 * <p>A codec receives the depth at which its value is nested, and passes it on to the codecs of nested values.
 */
public interface ValueCodec<T extends @Nullable Object> extends Codec<T> {
    /** Encodes a value at a depth, which is 1 for the outermost value. */
    Value encode(T value, int depth);

    /** Decodes a value at a depth, which is 1 for the outermost value. */
    T decode(Value value, int depth);

    /** Returns a codec with the same encoded values that reports the parts it would change to {@link RoundTrip}. */
    default ValueCodec<T> strict() {
        return this;
    }

    @Override
    default EncodedValue encode(T value) {
        return WireValue.encoded(RoundTrip.encode(this, value));
    }

    @Override
    default T decode(EncodedValue value) {
        return decode(WireValue.of(value), 1);
    }

    /**
     * Returns the codec itself.
     *
     * @throws IllegalArgumentException if the application has implemented it
     */
    static <T extends @Nullable Object> ValueCodec<T> of(Codec<T> codec) {
        if (codec instanceof ValueCodec<T> known) {
            return known;
        }
        throw new IllegalArgumentException("The codec " + codec + " was not created by this client. Create it with "
                + "io.holdfast.client.Codecs, for example with Codecs.mapping.");
    }
}
