// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import io.holdfast.client.namespace.NamespaceInfo;

/** @deprecated Use {@link NamespaceInfo}. */
@Deprecated
public interface NamespaceInspection extends ObjectInspection {
    /** Returns {@link NamespaceInfo#size()}. */
    long size();
}
