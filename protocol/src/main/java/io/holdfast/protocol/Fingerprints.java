// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol;

import com.google.protobuf.CodedOutputStream;
import io.holdfast.protocol.v1.Value;

/** Reads the fingerprints of values, with which a writer declares different encodings as equal. */
public final class Fingerprints {
    /** Length of a fingerprint, in bytes. */
    public static final int BYTES = 16;

    private Fingerprints() {}

    /** Returns whether the value has a fingerprint. */
    public static boolean isIn(Value value) {
        return !value.getFingerprint().isEmpty();
    }

    /** Returns whether both values have a fingerprint, and it is the same. */
    public static boolean match(Value a, Value b) {
        return isIn(a) && a.getFingerprint().equals(b.getFingerprint());
    }

    /** Returns the value without its fingerprint. */
    public static Value without(Value value) {
        return isIn(value) ? value.toBuilder().clearFingerprint().build() : value;
    }

    /** Returns the serialized size of the value without its fingerprint, in bytes. */
    public static int sizeWithout(Value value) {
        return isIn(value)
                ? value.getSerializedSize()
                        - CodedOutputStream.computeBytesSize(Value.FINGERPRINT_FIELD_NUMBER, value.getFingerprint())
                : value.getSerializedSize();
    }
}
