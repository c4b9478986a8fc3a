// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.array;

import io.holdfast.client.lock.Guardable;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.value.Typecode;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An array of typed cells that is shared by all clients of a cluster. Its length is fixed. Each cell works like a
 * {@link io.holdfast.client.value.SharedValue}, and many cells can be read or written atomically.
 *
 * <pre>{@code
 * SharedArray<Long> hits = client.array("hits", Typecode.INT64, 24);
 * hits.addAndGet(13, 1L);
 * long[] day = hits.asLongs().read();
 * }</pre>
 *
 * <p>These errors change nothing, not even a part of a range: {@link NullPointerException} for null; {@link
 * ArrayIndexOutOfBoundsException} for an index that is negative or not less than the length ({@link #at} accepts
 * negative indexes); {@link ArithmeticException} for a number that does not fit the type code, including the result of
 * an addition; {@link ClassCastException} for a value of another type, and for an addition to a character.
 *
 * <p>A range that is read shows one point in time, regardless of its length. A range that is written is one command. It
 * must not exceed 1 MiB by default, which is at least 100,000 cells.
 *
 * <p>Memory consistency effects: as {@link java.util.concurrent.atomic.AtomicLongArray}, also between clients.
 *
 * @param <T> the Java type of the type code
 */
public interface SharedArray<T> extends SharedObject, Guardable<SharedArray<T>>, Iterable<T> {
    /** Returns the type code of the cells. */
    Typecode<T> typecode();

    /** Returns the number of cells. Does not block. */
    int length();

    // ---- single cells -----------------------------------------------------------------------------

    /** Returns the value of a cell. */
    T get(int index);

    /** Returns the value of a cell, without blocking. */
    CompletableFuture<T> getAsync(int index);

    /** Returns the value of a cell. A negative index counts from the end: {@code at(-1)} is the last cell. */
    T at(int index);

    /** Returns the value of a cell like {@link #at}, without blocking. */
    CompletableFuture<T> atAsync(int index);

    /** Sets a cell. */
    void set(int index, T value);

    /** Sets a cell like {@link #set}, without blocking. */
    CompletableFuture<@Nullable Void> setAsync(int index, T value);

    /**
     * Sets a cell to {@code update} if its value is {@code expected}. Floating-point numbers are compared by their
     * bits, as by {@link Double#equals}.
     *
     * @return whether the cell was set
     */
    boolean compareAndSet(int index, T expected, T update);

    /** Sets a cell like {@link #compareAndSet}, without blocking. */
    CompletableFuture<Boolean> compareAndSetAsync(int index, T expected, T update);

    /** Adds {@code delta} to a cell and returns its previous value. */
    T getAndAdd(int index, T delta);

    /** Adds {@code delta} like {@link #getAndAdd}, without blocking. */
    CompletableFuture<T> getAndAddAsync(int index, T delta);

    /** Adds {@code delta} to a cell and returns its new value. */
    T addAndGet(int index, T delta);

    /** Adds {@code delta} like {@link #addAndGet}, without blocking. */
    CompletableFuture<T> addAndGetAsync(int index, T delta);

    /** Sets a cell and returns its previous value. */
    T getAndSet(int index, T value);

    /** Sets a cell like {@link #getAndSet}, without blocking. */
    CompletableFuture<T> getAndSetAsync(int index, T value);

    /**
     * Sets a cell to the result of the function and returns it.
     *
     * <p>This is a compare-and-set loop: the function may be called several times and must have no side effects.
     */
    T update(int index, UnaryOperator<T> function);

    /** Updates a cell like {@link #update}. The loop and the function run on the client's callback executor. */
    CompletableFuture<T> updateAsync(int index, UnaryOperator<T> function);

    // ---- ranges -----------------------------------------------------------------------------------

    /** Returns a copy of all cells at one point in time. */
    List<T> read();

    /** Returns a copy of all cells, without blocking; see {@link ArrayView#readAsync(int, int)}. */
    CompletableFuture<List<T>> readAsync();

    /** Returns a copy of a range at one point in time; see {@link ArrayView#read(int, int)}. */
    List<T> read(int from, int to);

    /** Returns a copy of a range, without blocking; see {@link ArrayView#readAsync(int, int)}. */
    CompletableFuture<List<T>> readAsync(int from, int to);

    /** Writes adjacent cells with one command; see {@link ArrayView#write}. */
    void write(int from, List<T> values);

    /** Writes adjacent cells like {@link #write}, without blocking. */
    CompletableFuture<@Nullable Void> writeAsync(int from, List<T> values);

    /**
     * Returns the cells that the slice {@code array[from:to:step]} of Python selects, at one point in time. Negative
     * numbers count from the end, and a part of the slice that is outside of the array is ignored.
     *
     * @param from the first index; null for the beginning, or for the end if the step is negative
     * @param to the index after the last selected one; null for the other end
     * @param step distance between two selected indexes; not 0
     * @throws IllegalArgumentException if the step is 0
     */
    List<T> slice(@Nullable Integer from, @Nullable Integer to, int step);

    /** Returns a slice like {@link #slice}, without blocking; see {@link ArrayView#readAsync(int, int)}. */
    CompletableFuture<List<T>> sliceAsync(@Nullable Integer from, @Nullable Integer to, int step);

    /**
     * Writes the cells that {@link #slice} selects, with one command. Writes all of them or none.
     *
     * @throws IllegalArgumentException if the step is 0, if the slice does not select as many cells as there are
     *     values, if the values do not fit into one command, or if a step other than 1 spans more than a million cells
     */
    void setSlice(@Nullable Integer from, @Nullable Integer to, int step, List<T> values);

    /** Writes a slice like {@link #setSlice}, without blocking. */
    CompletableFuture<@Nullable Void> setSliceAsync(
            @Nullable Integer from, @Nullable Integer to, int step, List<T> values);

    // ---- views ------------------------------------------------------------------------------------

    /**
     * Returns a view of the cells as {@code long}s of 64 bits. The cells of the type codes {@code L} and {@code Q} are
     * unsigned; see {@link Long#toUnsignedString(long)}.
     *
     * @throws ClassCastException if the cells are not integers
     */
    ArrayView<long[]> asLongs();

    /**
     * Returns a view of the cells as {@code int}s.
     *
     * @throws ClassCastException if the cells are not integers, or their type code does not fit into an {@code int}
     */
    ArrayView<int[]> asInts();

    /**
     * Returns a view of the cells as {@code double}s.
     *
     * @throws ClassCastException if the cells are not floating-point numbers
     */
    ArrayView<double[]> asDoubles();

    /**
     * Returns a view of the cells as text with one code point per cell.
     *
     * @throws ClassCastException if the cells are not characters
     */
    ArrayView<String> asText();

    /**
     * Returns a view of the array as a list of fixed size.
     *
     * <ul>
     *   <li>{@code get} and {@code set} are single commands.
     *   <li>Iterators read the array page by page and are weakly consistent: they return each cell once, with its value
     *       at that time, and never throw {@link java.util.ConcurrentModificationException}.
     *   <li>{@code toArray}, {@code equals}, {@code hashCode}, {@code toString}, {@code contains} and {@code indexOf}
     *       see the array at one point in time. Do not use the list as a key of a map.
     *   <li>{@code replaceAll} updates one cell after the other like {@link #update}.
     *   <li>{@code sort} reads all cells and then writes all cells, and is not atomic.
     * </ul>
     *
     * <p>The lists of one array are equal, which is decided without reading the cells.
     */
    List<T> asList();

    /** Returns an iterator over the cells, which reads them like that of {@link #asList}. */
    @Override
    Iterator<T> iterator();

    @Override
    ArrayInfo inspect();

    /** Returns the steps of transactions for this array. Does not block. */
    default ArraySteps<T> step() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
