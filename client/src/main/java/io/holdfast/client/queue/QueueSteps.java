// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.queue;

import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import java.time.Duration;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Creates the steps of transactions for a queue. Each step does what the method of {@link SharedQueue} with its name
 * does. No step takes an item: receive it first, and then use {@link Delivery#ackStep}.
 */
public interface QueueSteps<E> {
    /** Reads the number of items. */
    Read<Long> size();

    /** Adds an item. The step would wait if the queue is full. */
    Step<@Nullable Void> put(E item);

    /** Adds at least one item with one step. It would wait unless the queue has room for all. */
    Step<@Nullable Void> putAll(Collection<? extends E> items);

    /** Adds an item that joins the queue after a delay, which is not negative. The result is its ticket. */
    Step<Long> putDelayed(E item, Duration delay);

    /** Removes a delayed item. The result is false if it has entered the queue, or was removed before. */
    Step<Boolean> cancelDelayed(long ticket);

    /** Marks a taken item as done. */
    Step<@Nullable Void> taskDone();

    /** Removes all items. */
    Step<@Nullable Void> clear();
}
