// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import io.holdfast.client.event.EventInfo;

/** @deprecated Use {@link EventInfo}. */
@Deprecated
public interface EventInspection extends ObjectInspection {
    /** Returns {@link EventInfo#set()}. */
    boolean set();

    /** Returns {@link EventInfo#waiters()}. */
    WaiterList waiters();
}
