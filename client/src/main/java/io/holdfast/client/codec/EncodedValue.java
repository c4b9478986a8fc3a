// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.codec;

import java.io.Serializable;

/**
 * A value in the encoded form that the cluster stores. Applications obtain encoded values from a {@link Codec} or from
 * {@link io.holdfast.client.errors.DecodingException#raw}, and decode them with a codec. Applications do not implement
 * this interface.
 *
 * <p>The encodings of equal values are equal, although their bytes can differ, because a map keeps its order. The
 * cluster treats them as equal too, with the exception that {@link Codec} describes. Instances are immutable.
 */
public interface EncodedValue extends Serializable {
    /**
     * Returns the value as a serialized {@code holdfast.v1.Value} message. {@link io.holdfast.client.Codecs#parse} is
     * the inverse method.
     */
    byte[] toByteArray();
}
