// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import io.holdfast.client.value.ValueInfo;

/** @deprecated Use {@link ValueInfo}. */
@Deprecated
public interface ValueInspection extends ObjectInspection {
    /** Returns {@link ValueInfo#typecode()}. */
    char typecode();

    /** Returns {@link ValueInfo#value()}. */
    Object value();
}
