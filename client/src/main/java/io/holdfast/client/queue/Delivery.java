// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.queue;

import io.holdfast.client.step.Step;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An item that a client has received from a queue and must acknowledge.
 *
 * <pre>{@code
 * try (Delivery<Job> delivery = jobs.receive()) {
 *     run(delivery.value());
 *     delivery.ack();
 * } // returns the item to the queue if it was not acknowledged
 * }</pre>
 *
 * <p>If the session is lost, the item returns to its place in the queue, and other clients can receive it. {@link #ack}
 * then throws an exception. A delivery is not bound to a thread, and is safe for use by multiple threads.
 *
 * @param <E> the type of the item
 */
public interface Delivery<E> extends AutoCloseable {
    /**
     * Returns the id of the item within its queue. Items that were put later have greater ids. An item keeps its id
     * when it returns to the queue, and in a restored cluster. The ids of a queue's name do not repeat after a restore,
     * or when the queue is deleted and created again. They have gaps, and need 64 bits.
     */
    long id();

    /**
     * Returns the item.
     *
     * @throws io.holdfast.client.errors.DecodingException if the item cannot be decoded. The exception contains the
     *     encoded item. The delivery can still be acknowledged or rejected
     */
    E value();

    /** Returns how often the item was delivered, including this delivery. */
    int deliveries();

    /**
     * Acknowledges the item: its processing is complete, as after {@link SharedQueue#taskDone}.
     *
     * @throws IllegalStateException if the delivery was already acknowledged or rejected
     * @throws io.holdfast.client.errors.LeaseLostException if the session was lost before; the item is in the queue
     *     again
     * @throws io.holdfast.client.errors.SessionLostException if the session is lost during the call; the item is either
     *     acknowledged or in the queue again
     */
    void ack();

    /** Acknowledges the item like {@link #ack}, without blocking. */
    CompletableFuture<@Nullable Void> ackAsync();

    /**
     * Rejects the item, which returns to its place in the queue. If it has reached the maximum number of deliveries, it
     * moves to the dead-letter queue, or is dropped if there is none. Throws the same exceptions as {@link #ack}.
     */
    void nack();

    /** Rejects the item like {@link #nack()}, without blocking. */
    CompletableFuture<@Nullable Void> nackAsync();

    /**
     * Rejects the item like {@link #nack()}, but it returns to its place only after a delay. Other items are delivered
     * meanwhile. An item that has reached the maximum number of deliveries is not delayed.
     *
     * @param delay the least time until the item can be taken; not negative
     * @throws UnsupportedOperationException if the cluster version is below 7; the delivery stays open
     */
    default void nack(Duration delay) {
        throw new UnsupportedOperationException("This delivery does not support delays.");
    }

    /** Rejects the item like {@link #nack(Duration)}, without blocking. */
    default CompletableFuture<@Nullable Void> nackAsync(Duration delay) {
        throw new UnsupportedOperationException("This delivery does not support delays.");
    }

    /**
     * Rejects the item like {@link #nack()} if it was neither acknowledged nor rejected. Does nothing if the session
     * was lost.
     */
    @Override
    void close();

    /**
     * Returns {@link #ack} as a step of a transaction. Other steps of that transaction take effect exactly once for
     * this item, however often it is delivered. Does not block.
     */
    default Step<@Nullable Void> ackStep() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }

    /** Returns {@link #nack()} as a step of a transaction. Does not block. */
    default Step<@Nullable Void> nackStep() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }

    /** Returns {@link #nack(Duration)} as a step of a transaction. Does not block. */
    default Step<@Nullable Void> nackStep(Duration delay) {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
