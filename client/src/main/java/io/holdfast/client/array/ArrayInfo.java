// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.array;

import io.holdfast.client.inspect.ArrayInspection;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;

/**
 * State of an array.
 *
 * @param object the identity of the array
 * @param typecode the letter of the type code
 * @param length the number of cells
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record ArrayInfo(ObjectIdentity object, char typecode, int length) implements ObjectInfo, ArrayInspection {}
