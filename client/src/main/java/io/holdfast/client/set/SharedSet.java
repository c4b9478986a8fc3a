// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.set;

import io.holdfast.client.lock.Guardable;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.Changes;
import java.util.Collection;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A set in insertion order that is shared by all clients of a cluster. Any thread may use it. Methods without the
 * suffix {@code Async} block until the cluster answers.
 *
 * <pre>{@code
 * SharedSet<String> seen = client.set("crawler/seen", String.class);
 * if (seen.add(url)) {
 *     fetch(url); // only one client gets here
 * }
 * }</pre>
 *
 * <p>Elements are equal if their encoded forms are. An element may be null, or anything that can be a key of a dict: at
 * most 64 KiB, without shared objects and NaN. Adding another one causes an {@link IllegalArgumentException}.
 *
 * <p>Each call for one element is atomic and linearizable, as are {@link #update} and {@link #clear}. {@link #copy},
 * {@code toArray}, {@code equals}, {@code hashCode} and {@code toString} read one instant. The other bulk methods may
 * need several calls, and an exception does not undo the earlier ones. Iterators are weakly consistent, and never throw
 * {@link java.util.ConcurrentModificationException}.
 *
 * <p>Memory consistency effects: actions in a thread before it adds an element <i>happen-before</i> actions in another
 * thread after it finds or removes that element.
 */
public interface SharedSet<E extends @Nullable Object> extends Set<E>, SharedObject, Guardable<SharedSet<E>> {
    /** Adds an element like {@link #add}, without blocking. */
    CompletableFuture<Boolean> addAsync(E element);

    /** Removes an element like {@link #remove}, without blocking. */
    CompletableFuture<Boolean> removeAsync(E element);

    /** Returns whether the set has the element, without blocking. */
    CompletableFuture<Boolean> containsAsync(E element);

    /** Returns the number of elements, which may exceed the range of {@link #size}. */
    long sizeAsLong();

    /** Returns the number of elements, without blocking. */
    CompletableFuture<Long> sizeAsLongAsync();

    /** Returns a view of this set for stale reads. Does not block. */
    default StaleSet<E> stale() {
        throw new UnsupportedOperationException("This set does not support stale reads.");
    }

    /** Removes all elements, without blocking. */
    CompletableFuture<@Nullable Void> clearAsync();

    /**
     * Removes elements and then adds others, atomically.
     *
     * @return whether any element was removed or added
     * @throws IllegalArgumentException if there are more than 5,000 elements in all, or they do not fit into a frame;
     *     then nothing has changed
     */
    boolean update(Collection<? extends E> remove, Collection<? extends E> add);

    /** Removes and adds elements like {@link #update}, without blocking. */
    CompletableFuture<Boolean> updateAsync(Collection<? extends E> remove, Collection<? extends E> add);

    /**
     * Removes the element that was added last, and returns it.
     *
     * @throws NoSuchElementException if the set is empty
     * @throws io.holdfast.client.errors.DecodingException with the removed element, if it cannot be decoded
     */
    E pop();

    /** Removes an element like {@link #pop}, without blocking. */
    CompletableFuture<E> popAsync();

    /** Returns the elements at one instant, in their order. The caller may modify the copy. */
    Set<E> copy();

    /**
     * Returns a copy like {@link #copy}, without blocking. A set of several pages occupies a thread of the client's
     * callback executor until all are read.
     */
    CompletableFuture<Set<E>> copyAsync();

    /**
     * Returns the changes of this set: {@code PUT} and {@code REMOVED} with the element as their key, and {@code
     * CLEARED}. Does not block.
     *
     * @throws IllegalStateException if the set has no name
     */
    Changes<E, Void> changes();

    /** Returns a copy like {@link #copy}, with the revision after which its {@link #changes} continue. */
    Baseline<Set<E>> baseline();

    /** Returns a copy like {@link #baseline}, on the client's callback executor. */
    CompletableFuture<Baseline<Set<E>>> baselineAsync();

    @Override
    SetInfo inspect();

    /** Returns the steps of transactions for this set. Does not block. */
    SetSteps<E> step();
}
