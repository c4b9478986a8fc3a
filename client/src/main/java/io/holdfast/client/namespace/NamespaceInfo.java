// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.namespace;

import io.holdfast.client.inspect.NamespaceInspection;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;

/**
 * State of a namespace.
 *
 * @param object the identity of the namespace
 * @param size the number of attributes
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record NamespaceInfo(ObjectIdentity object, long size) implements ObjectInfo, NamespaceInspection {}
