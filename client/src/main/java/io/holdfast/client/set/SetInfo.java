// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.set;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;

/**
 * State of a set.
 *
 * @param object the identity of the set
 * @param size the number of elements
 */
public record SetInfo(ObjectIdentity object, long size) implements ObjectInfo {}
