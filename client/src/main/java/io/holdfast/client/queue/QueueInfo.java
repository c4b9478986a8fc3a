// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.queue;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.OwnerInfo;
import io.holdfast.client.inspect.QueueInspection;
import io.holdfast.client.inspect.WaiterList;
import java.util.List;

/**
 * State of a queue.
 *
 * @param object the identity of the queue
 * @param options the parameters of the queue
 * @param state whether the queue is shut down
 * @param size the number of items that can be taken
 * @param delivered the number of items with an open delivery
 * @param unfinished the number of items that were put and are not processed yet
 * @param consumersTotal the number of sessions with open deliveries
 * @param consumers the first of those sessions; at most 100
 * @param getters the callers that wait to take or receive items
 * @param putters the callers that wait to put items
 * @param joiners the callers that wait until all items are processed
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record QueueInfo(
        ObjectIdentity object,
        QueueOptions options,
        State state,
        long size,
        long delivered,
        long unfinished,
        long consumersTotal,
        List<Consumer> consumers,
        WaiterList getters,
        WaiterList putters,
        WaiterList joiners)
        implements ObjectInfo, QueueInspection {
    /** Copies the list of consumers. */
    public QueueInfo {
        consumers = List.copyOf(consumers);
    }

    /** Shutdown state of a queue. */
    public enum State implements QueueInspection.State {
        /** The queue accepts items. */
        OPEN,
        /** The queue accepts no items; remaining items can be taken. */
        DRAINING,
        /** The queue accepts no items and has dropped all remaining ones. */
        CLOSED
    }

    /**
     * A session with open deliveries.
     *
     * @param owner the session; its tag is 0
     * @param deliveries the number of its open deliveries
     */
    public record Consumer(OwnerInfo owner, long deliveries) implements QueueInspection.Consumer {}
}
