// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.latch;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.WaiterList;

/**
 * State of a latch.
 *
 * @param object the identity of the latch
 * @param count the current count
 * @param waiters the callers that wait for the count to become zero
 */
public record LatchInfo(ObjectIdentity object, long count, WaiterList waiters) implements ObjectInfo {}
