// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.value;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.ValueInspection;

/**
 * State of a shared value.
 *
 * @param object the identity of the object
 * @param typecode the letter of the type code
 * @param value the current value: a {@link Long}, {@link java.math.BigInteger}, {@link Double} or {@link String}. For
 *     {@link Typecode#ANY}, an {@link io.holdfast.client.codec.EncodedValue}, which {@code client.codec()} decodes
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record ValueInfo(ObjectIdentity object, char typecode, Object value) implements ObjectInfo, ValueInspection {}
