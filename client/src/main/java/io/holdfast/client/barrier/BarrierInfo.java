// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.barrier;

import io.holdfast.client.inspect.BarrierInspection;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.OwnerInfo;
import io.holdfast.client.inspect.WaiterList;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * State of a barrier.
 *
 * @param object the identity of the barrier
 * @param parties the number of parties that must arrive
 * @param timeout maximum wait of a party that specifies no timeout; null if there is none
 * @param broken whether the barrier is broken
 * @param cause the reason why the barrier is broken; empty if it is not
 * @param culprit the party that broke the barrier; null if no party did
 * @param round the number of the current round, including broken ones
 * @param runner the party that runs the action of the current round; null if none does
 * @param waiters the parties that have arrived and wait
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record BarrierInfo(
        ObjectIdentity object,
        int parties,
        @Nullable Duration timeout,
        boolean broken,
        String cause,
        @Nullable OwnerInfo culprit,
        long round,
        @Nullable OwnerInfo runner,
        WaiterList waiters)
        implements ObjectInfo, BarrierInspection {}
