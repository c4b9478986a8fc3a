// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.dict;

import io.holdfast.client.inspect.DictInspection;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;

/**
 * State of a dict.
 *
 * @param object the identity of the dict
 * @param size the number of entries
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record DictInfo(ObjectIdentity object, long size) implements ObjectInfo, DictInspection {}
