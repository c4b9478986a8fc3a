// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

/** @deprecated Use {@link ObjectInfo}. */
@Deprecated
public interface ObjectInspection {
    /** Returns {@link ObjectInfo#object()}. */
    ObjectIdentity object();
}
