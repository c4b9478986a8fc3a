// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.holdfast.client.codec.EncodedValue;
import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.Hints;
import io.holdfast.protocol.v1.Value;
import org.jspecify.annotations.Nullable;

/** An encoded value in its protobuf form. */
public record WireValue(Value value) implements EncodedValue {
    /**
     * Wraps a value that a codec has encoded. Applications store and compare its bytes, so it keeps its fingerprint
     * only if {@link #equals} needs it, and never if the bytes become a part of another value.
     */
    static WireValue encoded(Value value) {
        Value content = Fingerprints.without(value);
        boolean isNeeded = Fingerprints.isIn(value)
                && !Variants.isEncoding()
                && !value.getFingerprint().equals(CanonicalForm.OF_BYTES.fingerprint(content));
        return new WireValue(isNeeded ? value : content);
    }

    /** Returns the protobuf form of an encoded value. */
    static Value of(EncodedValue encoded) {
        return encoded instanceof WireValue wire
                ? wire.value()
                : parse(encoded.toByteArray()).value();
    }

    /**
     * Parses a serialized {@code holdfast.v1.Value}.
     *
     * @throws IllegalArgumentException if the bytes are not such a message
     */
    public static WireValue parse(byte[] bytes) {
        try {
            return new WireValue(Value.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("These " + bytes.length + " bytes are not an encoded value.", e);
        }
    }

    @Override
    public byte[] toByteArray() {
        return value.toByteArray();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof WireValue that
                && (value.equals(that.value) || fingerprint().equals(that.fingerprint()));
    }

    @Override
    public int hashCode() {
        return fingerprint().hashCode();
    }

    private ByteString fingerprint() {
        return Fingerprints.isIn(value)
                ? value.getFingerprint()
                : CanonicalForm.OF_BYTES.fingerprint(Hints.without(value));
    }

    @Override
    public String toString() {
        return value.toString().strip();
    }
}
