// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.queue;

import io.holdfast.client.lock.Guardable;
import io.holdfast.client.object.SharedObject;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A {@link BlockingQueue} that is shared by all clients of a cluster. Items, and callers that wait on either side, are
 * served in FIFO order.
 *
 * <pre>{@code
 * SharedQueue<Job> jobs = client.queue("jobs", Job.class);
 * jobs.put(new Job("render", 3));
 *
 * try (Delivery<Job> delivery = jobs.receive()) {
 *     run(delivery.value());
 *     delivery.ack(); // otherwise the item returns to the queue, also if this process fails
 * }
 * }</pre>
 *
 * <p><b>Taking or receiving.</b> {@code take}, {@code poll} and {@code drainTo} remove items from the queue
 * (at-most-once delivery). If the client fails before the method returns, the items return to their places when the
 * session ends. {@code receive} returns a {@link Delivery}, whose item returns to its place unless it is acknowledged
 * (at-least-once delivery). {@link QueueOptions#maxDeliveries} limits the number of deliveries.
 *
 * <p><b>The result of a wait is final.</b> After an {@link InterruptedException}, nothing was put or taken. An item
 * that was taken is always returned; after an interrupt, the interrupt status is then set. So while the leader is
 * unavailable, a call can last longer than its timeout, at most until the session is lost. The same applies to futures:
 * {@code cancel} asks the cluster to end the wait and returns false, and the future is completed with the decision of
 * the cluster.
 *
 * <p><b>Delayed items</b> come from {@link #putDelayed}, {@link #delayedBy} and {@link Delivery#nack(Duration)}. Until
 * they are due, they use capacity and {@link #join} waits for them, but no method takes, finds or counts them, except
 * {@link #delayedCount}. {@link #clear} and {@link #shutdownNow} drop them. They need cluster version 7.
 *
 * <p><b>Nulls</b> cause a {@link NullPointerException}, as {@link BlockingQueue} requires. Clients in other languages
 * can put null. Such an item is returned as {@code null}. {@code poll()} then cannot distinguish it from an empty
 * queue, but {@link #poll(int, Duration)}, {@code take()}, {@code remove()} and {@code receive} can.
 *
 * <p><b>Items</b> are equal if their encoded forms are equal. If an item holds the last reference to an object without
 * a name, the client that takes the item owns the object and can {@linkplain io.holdfast.client.HoldfastClient#drop
 * drop} it. A reference to a deleted object is returned as {@code null}, or as the instance that this client already
 * had.
 *
 * <p><b>Items that cannot be decoded</b> are not lost. {@code take}, {@code poll} and {@code remove} throw a {@link
 * io.holdfast.client.errors.DecodingException}, which contains the encoded item. Methods that take many items deliver
 * all others: {@code drainTo} adds them to its target and then throws the exception; {@link #poll(int, Duration)}
 * returns them, and the next method of the same instance that takes items throws the exception before it takes
 * anything. After {@code receive}, only {@link Delivery#value} throws it. Methods that only read throw it, too. An
 * iterator continues after the item, and its {@code remove} removes the item.
 *
 * <p><b>Reads.</b> Iterators read the queue page by page and are weakly consistent: they return each item that is in
 * the queue during the whole iteration exactly once, and others at most once. {@code toArray}, {@code toString} and
 * {@code contains} see the queue at one point in time. Two instances for the same queue are equal.
 *
 * <p>After {@link #shutdown}, methods that put items throw {@link io.holdfast.client.errors.QueueShutDownException}, as
 * do methods that take items once the queue is empty. After {@link io.holdfast.client.errors.SessionLostException}, an
 * item that the call put may or may not be in the queue; items that the call took or received are in the queue again.
 *
 * <p>Memory consistency effects: as other concurrent collections, also between clients.
 *
 * @param <E> the type of the items
 */
public interface SharedQueue<E> extends BlockingQueue<E>, SharedObject, Guardable<SharedQueue<E>> {
    // This file is long because it documents each method of one public interface.

    /** Returns the parameters of the queue. */
    QueueOptions options();

    // ---- put --------------------------------------------------------------------------------------

    /** Puts an item like {@link #put}, without blocking. */
    CompletableFuture<@Nullable Void> putAsync(E item);

    /**
     * Puts an item if there is room within the timeout.
     *
     * @param timeout if zero or negative, the method does not wait
     * @return false if the item was not put in time
     * @throws InterruptedException if the thread is interrupted before or during the wait; the item was not put
     */
    boolean offer(E item, Duration timeout) throws InterruptedException;

    /** Puts an item like {@link #offer(Object, Duration)}, without blocking. */
    CompletableFuture<Boolean> offerAsync(E item, Duration timeout);

    /**
     * Puts all items with one command, in their order. Waits until there is room for all of them.
     *
     * @throws IllegalArgumentException if there are more than 10,000 items, if they exceed the size of a command (3 MiB
     *     by default) or the capacity of the queue, or if {@code items} is this queue; nothing was put
     * @throws InterruptedException if the thread is interrupted before or during the wait; nothing was put
     */
    void putAll(Collection<? extends E> items) throws InterruptedException;

    /** Puts all items like {@link #putAll}, without blocking. */
    CompletableFuture<@Nullable Void> putAllAsync(Collection<? extends E> items);

    /**
     * Puts the items in their order with as few commands as possible, without waiting for room.
     *
     * <p>If there is not enough room, the first items are in the queue when this method throws. {@link #putAll} puts
     * all items or none.
     *
     * @return whether there were any items
     * @throws IllegalStateException if the queue is full, or other callers wait to put items
     * @throws IllegalArgumentException if {@code items} is this queue, or an item cannot be stored; nothing was put
     * @throws NullPointerException if an item is null; nothing was put
     */
    @Override
    boolean addAll(Collection<? extends E> items);

    // ---- delays -----------------------------------------------------------------------------------

    /**
     * Puts an item that joins the end of the queue after a delay. Waits for room like {@link #put}; the delay begins
     * after that. The cluster measures it, and its clock stops while it has no leader.
     *
     * @param delay the least time until the item can be taken; not negative
     * @return the ticket for {@link #cancelDelayed}, which any client can use
     * @throws InterruptedException if the thread is interrupted before or during the wait; the item was not put
     */
    default long putDelayed(E item, Duration delay) throws InterruptedException {
        throw new UnsupportedOperationException("This queue does not support delays.");
    }

    /** Puts an item like {@link #putDelayed}, without blocking. */
    default CompletableFuture<Long> putDelayedAsync(E item, Duration delay) {
        throw new UnsupportedOperationException("This queue does not support delays.");
    }

    /**
     * Returns a view of this queue that delays each item that it puts, with any method, like {@link #putDelayed}.
     *
     * @param delay not negative
     */
    default SharedQueue<E> delayedBy(Duration delay) {
        throw new UnsupportedOperationException("This queue does not support delays.");
    }

    /**
     * Removes a delayed item, which then counts as processed.
     *
     * @param ticket the result of {@link #putDelayed} for this queue, or the id of a delivery that was rejected with a
     *     delay
     * @return false if the item has entered the queue, or was removed before
     */
    default boolean cancelDelayed(long ticket) {
        throw new UnsupportedOperationException("This queue does not support delays.");
    }

    /** Removes a delayed item like {@link #cancelDelayed}, without blocking. */
    default CompletableFuture<Boolean> cancelDelayedAsync(long ticket) {
        throw new UnsupportedOperationException("This queue does not support delays.");
    }

    /** Returns the number of delayed items. */
    default long delayedCount() {
        throw new UnsupportedOperationException("This queue does not support delays.");
    }

    /** Returns the number of delayed items like {@link #delayedCount}, without blocking. */
    default CompletableFuture<Long> delayedCountAsync() {
        throw new UnsupportedOperationException("This queue does not support delays.");
    }

    // ---- take -------------------------------------------------------------------------------------

    /** Takes the first item like {@link #take}, without blocking. */
    CompletableFuture<@Nullable E> takeAsync();

    /** Takes the first item like {@link #poll()}, without blocking. */
    CompletableFuture<@Nullable E> pollAsync();

    /**
     * Takes the first item. Waits for an item, at most for the given time.
     *
     * @param timeout if zero or negative, the method does not wait
     * @return the item, or {@code null} if there was none in time
     * @throws InterruptedException if the thread is interrupted before or during the wait; nothing was taken
     */
    @Nullable
    E poll(Duration timeout) throws InterruptedException;

    /** Takes the first item like {@link #poll(Duration)}, without blocking. */
    CompletableFuture<@Nullable E> pollAsync(Duration timeout);

    /**
     * Takes the first items with one command. Waits for the first item, at most for the given time.
     *
     * @param max maximum number of items, 1 to 10,000; the result has at most 4,000 items, and fewer if they are large
     * @return the items; empty if there was none in time
     * @throws InterruptedException if the thread is interrupted before or during the wait; nothing was taken
     * @throws io.holdfast.client.errors.DecodingException if no item can be decoded. If only some can, those are
     *     returned, and the next method of this instance that takes items throws the exception with the others
     */
    List<E> poll(int max, Duration timeout) throws InterruptedException;

    /** Takes the first items like {@link #poll(int, Duration)}, without blocking. */
    CompletableFuture<List<E>> pollAsync(int max, Duration timeout);

    /**
     * Takes the available items and adds them to the target, with one command for up to 4,000 items. This also works
     * after the queue was shut down.
     *
     * <p>The method stops at the first command whose items cannot all be delivered. Later items stay in the queue. If
     * the target is a {@link BlockingQueue}, the method takes no more items than fit into it.
     *
     * @param max maximum number of items; if zero or negative, none is taken
     * @return the number of items that were added
     * @throws IllegalArgumentException if the target is this queue
     * @throws io.holdfast.client.errors.DecodingException if items cannot be decoded. The exception contains them, and
     *     all other items that were taken are in the target
     * @throws IllegalStateException if the target is a full {@link BlockingQueue}, and this queue is not empty
     * @throws UnsupportedOperationException if the target is unmodifiable. This and any other exception of the target
     *     has a {@linkplain Throwable#getSuppressed suppressed} {@link
     *     io.holdfast.client.errors.UndeliveredItemsException} with the items that were taken and not added
     */
    @Override
    int drainTo(Collection<? super E> target, int max);

    // ---- receive ----------------------------------------------------------------------------------

    /**
     * Receives the first item, which must be acknowledged. Waits without a time limit.
     *
     * @throws InterruptedException if the thread is interrupted before or during the wait; nothing was received
     * @throws io.holdfast.client.errors.ResourceExhaustedException if this client has 10,000 open deliveries of the
     *     queue
     */
    Delivery<E> receive() throws InterruptedException;

    /** Receives the first item like {@link #receive()}, without blocking. */
    CompletableFuture<Delivery<E>> receiveAsync();

    /**
     * Receives the first item like {@link #receive()}. Waits at most for the given time.
     *
     * @param timeout if zero or negative, the method does not wait
     * @return the delivery, or {@code null} if there was no item in time
     */
    @Nullable
    Delivery<E> receive(Duration timeout) throws InterruptedException;

    /** Receives the first item like {@link #receive(Duration)}, without blocking. */
    CompletableFuture<@Nullable Delivery<E>> receiveAsync(Duration timeout);

    /**
     * Receives the first items with one command. Waits for the first item, at most for the given time.
     *
     * @param max maximum number of items, 1 to 10,000; the result has fewer items if they are large, or if this client
     *     reaches 10,000 open deliveries of the queue
     * @return the deliveries; empty if there was no item in time
     * @throws InterruptedException if the thread is interrupted before or during the wait; nothing was received
     */
    List<Delivery<E>> receive(int max, Duration timeout) throws InterruptedException;

    /** Receives the first items like {@link #receive(int, Duration)}, without blocking. */
    CompletableFuture<List<Delivery<E>>> receiveAsync(int max, Duration timeout);

    /**
     * Acknowledges deliveries of this queue, with one command for each session in which they were received. If an item
     * of a session cannot be acknowledged, none of that session is, and the method throws the exception of {@link
     * Delivery#ack}.
     *
     * @throws io.holdfast.client.errors.ResourceExhaustedException if several items of a session weigh more than 8 MiB
     *     together; they stay open, so acknowledge fewer at once
     */
    void ackAll(Collection<Delivery<E>> deliveries);

    /** Acknowledges deliveries like {@link #ackAll}, on the client's callback executor. */
    CompletableFuture<@Nullable Void> ackAllAsync(Collection<Delivery<E>> deliveries);

    // ---- completed items --------------------------------------------------------------------------

    /** Marks one taken item as processed like {@link #taskDone(long)}. */
    default void taskDone() {
        taskDone(1);
    }

    /**
     * Marks taken items as processed. {@link #join} waits until all items are processed. For deliveries, {@link
     * Delivery#ack} does this.
     *
     * @throws IllegalStateException if there are fewer unprocessed items; nothing was marked
     */
    void taskDone(long items);

    /** Marks taken items as processed like {@link #taskDone(long)}, without blocking. */
    CompletableFuture<@Nullable Void> taskDoneAsync(long items);

    /**
     * Waits until all items that were put are processed.
     *
     * @throws InterruptedException if the thread is interrupted before or during the wait; this ends the call
     *     immediately
     */
    void join() throws InterruptedException;

    /** Waits like {@link #join()}, without blocking. */
    CompletableFuture<@Nullable Void> joinAsync();

    /**
     * Waits like {@link #join()}, at most for the given time, which the cluster measures.
     *
     * @param timeout if zero or negative, the method does not wait
     * @return false if an item was not processed in time
     */
    boolean join(Duration timeout) throws InterruptedException;

    /** Waits like {@link #join(Duration)}, without blocking. */
    CompletableFuture<Boolean> joinAsync(Duration timeout);

    // ---- reads ------------------------------------------------------------------------------------

    /** Returns the first item like {@link #peek}, without blocking. */
    CompletableFuture<@Nullable E> peekAsync();

    /** Returns the number of items that can be taken. */
    long sizeAsLong();

    /** Returns the number of items like {@link #sizeAsLong}, without blocking. */
    CompletableFuture<Long> sizeAsLongAsync();

    /** @deprecated Use {@link #sizeAsLongAsync}. */
    @Deprecated
    default CompletableFuture<Long> sizeAsync() {
        return sizeAsLongAsync();
    }

    /** Returns whether there is no room for another item. */
    boolean isFull();

    /**
     * Returns whether the queue contains an equal item like {@link #contains}, without blocking.
     *
     * <p>If more than 10,000 items must be searched, this occupies a thread of the client's callback executor.
     */
    CompletableFuture<Boolean> containsAsync(E item);

    // ---- removal and shutdown ---------------------------------------------------------------------

    /**
     * Removes the first equal item like {@link #remove(Object)}, on the client's callback executor.
     */
    CompletableFuture<Boolean> removeAsync(E item);

    /** Removes all items, which then count as processed. Open deliveries are not affected. */
    @Override
    void clear();

    /** Removes all items like {@link #clear}, without blocking. */
    CompletableFuture<@Nullable Void> clearAsync();

    /**
     * Moves this queue's dead letters back to its end, in their order, as new items without deliveries. It stops when
     * the queue is full, and leaves letters that arrive meanwhile. It blocks for several commands; after a failure,
     * each item is in exactly one of the queues. It needs the right to write both, and cluster version 9.
     *
     * @param max the maximum number of items; at least 1
     * @return the number of items that have moved
     * @throws IllegalArgumentException if {@code max} is out of range, or if the queue has no dead-letter queue
     */
    default long redrive(long max) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot move dead letters.");
    }

    /** Moves dead letters like {@link #redrive}, on the client's callback executor. */
    default CompletableFuture<Long> redriveAsync(long max) {
        throw new UnsupportedOperationException(getClass().getName() + " cannot move dead letters.");
    }

    /**
     * Shuts the queue down. It accepts no more items, and callers that wait to put items are refused. Remaining items,
     * and items that return to the queue, can still be taken. Does nothing if the queue was already shut down.
     */
    void shutdown();

    /** Shuts the queue down like {@link #shutdown}, without blocking. */
    CompletableFuture<@Nullable Void> shutdownAsync();

    /**
     * Shuts the queue down like {@link #shutdown}, and drops all items, including items that return to the queue later.
     */
    void shutdownNow();

    /** Shuts the queue down like {@link #shutdownNow}, without blocking. */
    CompletableFuture<@Nullable Void> shutdownNowAsync();

    /** Returns the number of items that fit into the queue, or {@link Integer#MAX_VALUE} if there is no bound. */
    @Override
    int remainingCapacity();

    /** Puts an item like {@link #offer(Object, Duration)}. */
    @Override
    boolean offer(E item, long time, TimeUnit unit) throws InterruptedException;

    /** Takes the first item like {@link #poll(Duration)}. */
    @Override
    @Nullable
    E poll(long time, TimeUnit unit) throws InterruptedException;

    @Override
    QueueInfo inspect();

    /** Returns the steps of transactions for this queue. Does not block. */
    default QueueSteps<E> step() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
