// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import io.holdfast.client.dict.DictInfo;

/** @deprecated Use {@link DictInfo}. */
@Deprecated
public interface DictInspection extends ObjectInspection {
    /** Returns {@link DictInfo#size()}. */
    long size();
}
