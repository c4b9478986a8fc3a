// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.event;

import io.holdfast.client.inspect.EventInspection;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.WaiterList;

/**
 * State of an event.
 *
 * @param object the identity of the event
 * @param set whether the flag is set
 * @param waiters the callers that wait for the flag
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record EventInfo(ObjectIdentity object, boolean set, WaiterList waiters)
        implements ObjectInfo, EventInspection {}
