// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.list;

import io.holdfast.client.lock.Guardable;
import io.holdfast.client.object.SharedObject;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A {@link List} that is shared by all clients of a cluster, with the operations of Python's list.
 *
 * <pre>{@code
 * SharedList<Job> jobs = client.list("jobs", Job.class);
 * jobs.add(new Job("render", 3));
 * Job last = jobs.at(-1);
 * List<Job> newest = jobs.slice(-10, Integer.MAX_VALUE, 1);
 * jobs.sort(Comparator.comparing(Job::priority));
 * }</pre>
 *
 * <p><b>Atomicity.</b> Each method is one atomic command, with these exceptions:
 *
 * <ul>
 *   <li>{@code addAll} sends as many commands as necessary. A command carries 10,000 elements and nearly 3 MiB.
 *   <li>{@code removeIf}, {@code removeAll}, {@code retainAll} and {@code sort} with a comparator read the list and
 *       change it with one command. If another client has changed the list meanwhile, they start again. So their
 *       functions may be called several times and must have no side effects.
 *   <li>{@code replaceAll} does the same with up to 10,000 elements at a time.
 * </ul>
 *
 * <p>Commands that move or search all elements ({@code sort}, {@code reverse}, {@code repeat}, {@code remove(Object)},
 * {@code removeIf} and its variants, wide slices) throw {@link IllegalArgumentException} if the list has more than
 * 1,000,000 elements or 64 MiB.
 *
 * <p><b>Indexes.</b> The methods of {@link List} accept only indexes from 0. {@link #at}, {@link #slice} and similar
 * methods also accept the negative indexes of Python, which count from the end. The cost of an access is nearly
 * independent of the index. But each access is a call to the cluster, so a shared list is not {@link
 * java.util.RandomAccess}.
 *
 * <p><b>Elements</b> may be null. Two elements are equal if their encoded forms are equal: 1 and 1.0 are different. If
 * the codec cannot encode an object, methods that write it throw {@link IllegalArgumentException} or {@link
 * ClassCastException}, and methods that search for it treat it as absent. A reference to a deleted object is returned
 * as {@code null}, or as the instance that this client already had.
 *
 * <p><b>Iterators</b> read the list page by page and are weakly consistent. They do not fail if other clients change
 * the list, but may then return an element twice or not at all. They write only if the element that they returned last
 * is still at its index, and otherwise throw {@link java.util.ConcurrentModificationException}. {@code subList} is a
 * view of a range of indexes.
 *
 * <p><b>Contents.</b> {@code toArray}, {@link #copy}, {@code slice}, {@code equals}, {@code hashCode} and {@code
 * toString} read the list at one point in time. Do not use a shared list as a key of a map. Two instances for the same
 * list are equal, which is decided without reading it. {@code hashCode} of a list whose contents refer back to it, and
 * {@code equals} of two such lists, throw {@link IllegalStateException}. The same applies to contents that are nested
 * more than 100 shared objects deep. {@code toString} prints shared objects as their ids. {@code size} returns at most
 * {@link Integer#MAX_VALUE}; see {@link #sizeAsLong}.
 *
 * <p><b>Elements that cannot be decoded</b> cause a {@link io.holdfast.client.errors.DecodingException}, which contains
 * the encoded element. {@code set}, {@code remove(int)}, {@link #removeAt}, {@code removeFirst} and {@code removeLast}
 * have then taken effect. All other methods have changed nothing. An iterator continues after the element, and its
 * {@code remove} removes the element.
 *
 * <p>Memory consistency effects: as other concurrent collections, also between clients.
 */
public interface SharedList<E extends @Nullable Object> extends List<E>, SharedObject, Guardable<SharedList<E>> {
    /** Returns a view of this list for stale reads. */
    StaleList<E> stale();

    // ---- single elements --------------------------------------------------------------------------

    /** Returns the element at an index. A negative index counts from the end: {@code at(-1)} is the last element. */
    E at(int index);

    /** Returns the element at an index like {@link #at}, without blocking. */
    CompletableFuture<E> atAsync(int index);

    /** Replaces an element like {@link #set}, without blocking. A negative index counts from the end. */
    CompletableFuture<E> setAsync(int index, E element);

    /**
     * Replaces the element at an index by {@code update} if it equals {@code expected}. A negative index counts from
     * the end.
     *
     * @return whether the element was replaced
     */
    boolean compareAndSet(int index, E expected, E update);

    /** Replaces an element like {@link #compareAndSet}, without blocking. */
    CompletableFuture<Boolean> compareAndSetAsync(int index, E expected, E update);

    /** Appends an element like {@link #add(Object)}, without blocking. */
    CompletableFuture<Boolean> addAsync(E element);

    /** Inserts an element like {@link #add(int, Object)}, without blocking. A negative index counts from the end. */
    CompletableFuture<@Nullable Void> addAsync(int index, E element);

    /** Removes the element at an index and returns it. A negative index counts from the end. */
    E removeAt(int index);

    /** Removes the element at an index like {@link #removeAt}, without blocking. */
    CompletableFuture<E> removeAtAsync(int index);

    /**
     * Removes the element at an index if it equals {@code expected}. A negative index counts from the end.
     *
     * @return whether the element was removed
     */
    boolean compareAndRemove(int index, E expected);

    /** Removes an element like {@link #compareAndRemove}, without blocking. */
    CompletableFuture<Boolean> compareAndRemoveAsync(int index, E expected);

    /**
     * Removes the first element and returns it.
     *
     * @throws NoSuchElementException if the list is empty
     */
    @Override
    E removeFirst();

    /** Removes the first element like {@link #removeFirst}, without blocking. */
    CompletableFuture<E> removeFirstAsync();

    /**
     * Removes the last element and returns it.
     *
     * @throws NoSuchElementException if the list is empty
     */
    @Override
    E removeLast();

    /** Removes the last element like {@link #removeLast}, without blocking. */
    CompletableFuture<E> removeLastAsync();

    // ---- search -----------------------------------------------------------------------------------

    /** Returns the number of elements. */
    long sizeAsLong();

    /** Returns the number of elements like {@link #sizeAsLong}, without blocking. */
    CompletableFuture<Long> sizeAsLongAsync();

    /** @deprecated Use {@link #sizeAsLongAsync}. */
    @Deprecated
    default CompletableFuture<Long> sizeAsync() {
        return sizeAsLongAsync();
    }

    /** Returns whether the list contains the element, without blocking; see {@link #indexOfAsync(Object)}. */
    CompletableFuture<Boolean> containsAsync(E element);

    /**
     * Returns the first index of the element like {@link #indexOf(Object)}, without blocking.
     *
     * <p>If more than 10,000 elements must be searched, this occupies a thread of the client's callback executor.
     */
    CompletableFuture<Integer> indexOfAsync(E element);

    /**
     * Returns the first index of the element within a range, or -1 if there is none. Python's {@code index(x, start,
     * stop)}.
     *
     * @param from the first index of the range; a negative number counts from the end
     * @param to the index after the last one of the range; a negative number counts from the end
     */
    int indexOf(@Nullable Object element, int from, int to);

    /** Returns the first index within a range, without blocking; see {@link #indexOfAsync(Object)}. */
    CompletableFuture<Integer> indexOfAsync(E element, int from, int to);

    /** Returns the last index of the element, without blocking; see {@link #indexOfAsync(Object)}. */
    CompletableFuture<Integer> lastIndexOfAsync(E element);

    /** Returns how many elements are equal to the given one. */
    long count(@Nullable Object element);

    /** Counts elements like {@link #count}, without blocking; see {@link #indexOfAsync(Object)}. */
    CompletableFuture<Long> countAsync(E element);

    /** Removes the first equal element like {@link #remove(Object)}, without blocking. */
    CompletableFuture<Boolean> removeAsync(E element);

    // ---- bulk changes -----------------------------------------------------------------------------

    /**
     * Appends all elements with one command, without blocking.
     *
     * @throws IllegalArgumentException if the elements do not fit into one command
     */
    CompletableFuture<Boolean> addAllAsync(Collection<? extends E> elements);

    /** Inserts all elements like {@link #addAllAsync(Collection)}. A negative index counts from the end. */
    CompletableFuture<Boolean> addAllAsync(int index, Collection<? extends E> elements);

    /** Removes elements like {@link #removeAll}, on the client's callback executor. */
    CompletableFuture<Boolean> removeAllAsync(Collection<?> elements);

    /** Removes elements like {@link #retainAll}, on the client's callback executor. */
    CompletableFuture<Boolean> retainAllAsync(Collection<?> elements);

    /**
     * Removes all elements that satisfy the condition, atomically.
     *
     * @param condition is called again if another client changes the list meanwhile; it must have no side effects
     */
    @Override
    boolean removeIf(Predicate<? super E> condition);

    /** Removes elements like {@link #removeIf}, on the client's callback executor. */
    CompletableFuture<Boolean> removeIfAsync(Predicate<? super E> condition);

    /**
     * Replaces all elements, up to 10,000 of them atomically.
     *
     * @param function is called again if another client changes the list meanwhile; it must have no side effects
     */
    @Override
    void replaceAll(UnaryOperator<E> function);

    /** Replaces all elements like {@link #replaceAll}, on the client's callback executor. */
    CompletableFuture<@Nullable Void> replaceAllAsync(UnaryOperator<E> function);

    /**
     * Sorts the list. The sort is stable.
     *
     * @param comparator runs in this client, and runs again if another client changes the list meanwhile. It must have
     *     no side effects. If it is null, the elements are sorted in their natural order. The cluster sorts numbers,
     *     booleans, byte arrays (as unsigned bytes) and strings (by code points, as Python does). All elements must
     *     have the same type, and none may be null
     * @throws ClassCastException if elements cannot be compared; the list is unchanged
     */
    @Override
    void sort(@Nullable Comparator<? super E> comparator);

    /** Sorts the list like {@link #sort}, on the client's callback executor. */
    CompletableFuture<@Nullable Void> sortAsync(@Nullable Comparator<? super E> comparator);

    /** Reverses the order of the elements. */
    void reverse();

    /** Reverses the list like {@link #reverse}, without blocking. */
    CompletableFuture<@Nullable Void> reverseAsync();

    /**
     * Repeats the contents of the list. Python's {@code *=}.
     *
     * @param times how often the list contains its elements afterwards; if zero or negative, the list is cleared
     */
    void repeat(int times);

    /** Repeats the contents like {@link #repeat}, without blocking. */
    CompletableFuture<@Nullable Void> repeatAsync(int times);

    /** Removes all elements like {@link #clear}, without blocking. */
    CompletableFuture<@Nullable Void> clearAsync();

    // ---- copies and slices ------------------------------------------------------------------------

    /** Returns an unmodifiable copy of all elements at one point in time. */
    List<E> copy();

    /** Returns a copy like {@link #copy}, without blocking; see {@link #sliceAsync}. */
    CompletableFuture<List<E>> copyAsync();

    /**
     * Returns an unmodifiable copy of the slice {@code list[from:to:step]} of Python, at one point in time.
     *
     * <p>Negative indexes count from the end, and indexes beyond an end are clamped. {@code slice(Integer.MAX_VALUE,
     * Integer.MIN_VALUE, -1)} is the reversed list.
     *
     * @param step distance between two selected indexes; not 0
     */
    List<E> slice(int from, int to, int step);

    /**
     * Returns a slice like {@link #slice}, without blocking.
     *
     * <p>If it has more than 10,000 elements, this occupies a thread of the client's callback executor until all are
     * read.
     */
    CompletableFuture<List<E>> sliceAsync(int from, int to, int step);

    /**
     * Replaces a slice with one command. If the step is 1, the number of elements may differ from the length of the
     * slice.
     *
     * @throws IllegalArgumentException if the step is 0, if it is not 1 and the lengths differ, or if the elements do
     *     not fit into one command; the list is unchanged
     */
    void setSlice(int from, int to, int step, Collection<? extends E> elements);

    /** Replaces a slice like {@link #setSlice}, without blocking. */
    CompletableFuture<@Nullable Void> setSliceAsync(int from, int to, int step, Collection<? extends E> elements);

    /**
     * Removes a slice with one command.
     *
     * @return whether the slice had any elements
     */
    boolean removeSlice(int from, int to, int step);

    /** Removes a slice like {@link #removeSlice}, without blocking. */
    CompletableFuture<Boolean> removeSliceAsync(int from, int to, int step);

    @Override
    ListInfo inspect();

    /** Returns the steps of transactions for this list. Does not block. */
    default ListSteps<E> step() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
