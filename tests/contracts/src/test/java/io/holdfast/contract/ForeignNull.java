// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract;

import io.holdfast.client.Codecs;
import io.holdfast.client.codec.Codec;

/** Creates a codec that writes null, as a client in another language can, while the Java client refuses it. */
public final class ForeignNull {
    private ForeignNull() {}

    public static Codec<String> codec() {
        return Codecs.mapping(Codecs.nullable(Codecs.standard()), value -> null, value -> "read: " + value);
    }
}
