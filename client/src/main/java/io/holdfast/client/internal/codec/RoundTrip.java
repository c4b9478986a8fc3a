// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.protocol.v1.Value;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Refuses to write a value that a type variable, a wildcard, an Optional or an opaque format would change.
 *
 * <p>A {@linkplain ValueCodec#strict strict} codec reports a part that returns as another type. The whole value may
 * still return equal, because of its constructor, its {@code equals} or a mapping. So only such a value is decoded and
 * compared, once.
 */
public final class RoundTrip {
    private RoundTrip() {}

    /** Thrown by a strict codec for a part of a value that would return as something else. */
    static final class ChangedPart extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        ChangedPart(String message) {
            super(message);
        }
    }

    /**
     * Encodes a value that is going to be stored.
     *
     * @throws IllegalArgumentException if the codec does not support the value, or would change it
     */
    public static <T extends @Nullable Object> Value encode(ValueCodec<T> codec, T value) {
        try {
            return Variants.encode(() -> codec.strict().encode(value, 1));
        } catch (ChangedPart change) {
            Value encoded = Variants.encode(() -> codec.encode(value, 1));
            if (!returnsEqual(codec, value, encoded)) {
                throw new IllegalArgumentException(change.getMessage());
            }
            return encoded;
        }
    }

    private static <T extends @Nullable Object> boolean returnsEqual(ValueCodec<T> codec, T value, Value encoded) {
        try {
            return Objects.deepEquals(value, codec.decode(encoded, 1));
        } catch (DecodingException e) {
            return false;
        } catch (HoldfastException e) {
            throw e; // the lookup of a shared object has failed, which says nothing about the value
        } catch (RuntimeException e) {
            return false; // for example, a mapping has cast the changed part
        }
    }
}
