// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import io.holdfast.client.list.ListInfo;

/** @deprecated Use {@link ListInfo}. */
@Deprecated
public interface ListInspection extends ObjectInspection {
    /** Returns {@link ListInfo#size()}. */
    long size();

    /** Returns {@link ListInfo#bytes()}. */
    long bytes();
}
