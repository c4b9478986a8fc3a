// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.latch;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.WaiterList;

/**
 * State of a latch.
 *
 * @param object the identity of the latch
 * @param initialCount the count with which the latch was created, and with which clients open it
 * @param count the current count
 * @param waiters the callers that wait for the count to become zero
 */
public record LatchInfo(ObjectIdentity object, int initialCount, long count, WaiterList waiters)
        implements ObjectInfo {}
