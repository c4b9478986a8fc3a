// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import io.holdfast.client.lock.ConditionInfo;

/** @deprecated Use {@link ConditionInfo}. */
@Deprecated
public interface ConditionInspection extends ObjectInspection {
    /** Returns {@link ConditionInfo#lock()}. */
    long lock();

    /** Returns {@link ConditionInfo#waiters()}. */
    WaiterList waiters();
}
