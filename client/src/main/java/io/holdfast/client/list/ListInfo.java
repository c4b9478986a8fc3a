// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.list;

import io.holdfast.client.inspect.ListInspection;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;

/**
 * State of a list.
 *
 * @param object the identity of the list
 * @param size the number of elements
 * @param bytes the size of all encoded elements in bytes
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record ListInfo(ObjectIdentity object, long size, long bytes) implements ObjectInfo, ListInspection {}
