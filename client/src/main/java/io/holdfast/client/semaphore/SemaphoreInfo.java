// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.semaphore;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.OwnerInfo;
import io.holdfast.client.inspect.SemaphoreInspection;
import io.holdfast.client.inspect.WaiterList;
import java.util.List;

/**
 * State of a semaphore.
 *
 * @param object the identity of the semaphore
 * @param initial the initial number of permits
 * @param bounded whether the initial number is also the maximum
 * @param owned whether the cluster returns the permits of a session that ends
 * @param available the number of available permits
 * @param holdersTotal the number of sessions that hold permits; 0 if permits have no owner
 * @param holders the first of those sessions; at most 100
 * @param waiters the requests that wait for permits
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record SemaphoreInfo(
        ObjectIdentity object,
        int initial,
        boolean bounded,
        boolean owned,
        int available,
        long holdersTotal,
        List<Holder> holders,
        WaiterList waiters)
        implements ObjectInfo, SemaphoreInspection {
    /** Copies the list of holders. */
    public SemaphoreInfo {
        holders = List.copyOf(holders);
    }

    /**
     * A session that holds permits.
     *
     * @param owner the session; its tag is 0
     * @param permits the number of permits that it holds
     */
    public record Holder(OwnerInfo owner, long permits) implements SemaphoreInspection.Holder {}
}
