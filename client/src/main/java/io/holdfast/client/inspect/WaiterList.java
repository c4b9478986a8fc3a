// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import java.time.Duration;
import java.util.List;

/**
 * The requests that wait for an object, in their order.
 *
 * @param total the number of waiting requests
 * @param first the first of them; at most 100
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record WaiterList(long total, List<Waiter> first) implements Waiters {
    /** Copies the list. */
    public WaiterList {
        first = List.copyOf(first);
    }

    /**
     * A waiting request.
     *
     * @param owner the owner of the request
     * @param sequence the sequence number of the command within its session
     * @param waited how long the request has waited
     * @param permits the number of requested permits; 0 for objects other than semaphores
     */
    public record Waiter(OwnerInfo owner, long sequence, Duration waited, long permits) implements Waiters.Waiter {}
}
