// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import io.holdfast.client.array.ArrayInfo;

/** @deprecated Use {@link ArrayInfo}. */
@Deprecated
public interface ArrayInspection extends ObjectInspection {
    /** Returns {@link ArrayInfo#typecode()}. */
    char typecode();

    /** Returns {@link ArrayInfo#length()}. */
    int length();
}
