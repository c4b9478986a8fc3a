// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.inspect.ConditionInspection;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.WaiterList;

/**
 * State of a condition.
 *
 * @param object the identity of the condition
 * @param lock the id of the lock that the condition belongs to
 * @param waiters the callers that wait for a signal; callers that were signalled wait for the lock
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record ConditionInfo(ObjectIdentity object, long lock, WaiterList waiters)
        implements ObjectInfo, ConditionInspection {}
