// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.value;

import io.holdfast.client.lock.Guardable;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.object.StaleAnswer;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.Changes;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A single typed value that is shared by all clients of a cluster, for example a counter.
 *
 * <pre>{@code
 * SharedValue<Long> hits = client.value("hits", Typecode.INT64, 0L);
 * long now = hits.addAndGet(1L);
 * }</pre>
 *
 * <p>The {@link Typecode} determines which values are allowed. These errors change nothing: {@link
 * NullPointerException} for null; {@link ArithmeticException} for a number that does not fit the type code, including
 * the result of an addition; {@link ClassCastException} for a value of another type, and for an addition to a
 * character. {@link Typecode#ANY} allows null, and no addition.
 *
 * <p>Memory consistency effects: as {@link java.util.concurrent.atomic.AtomicLong}, also between clients.
 *
 * @param <T> the Java type of the type code
 */
public interface SharedValue<T> extends SharedObject, Guardable<SharedValue<T>> {
    /** Returns the type code of the value. */
    Typecode<T> typecode();

    /** Returns the current value. */
    T get();

    /** Returns the current value, without blocking. */
    CompletableFuture<T> getAsync();

    /**
     * Returns the value in the state of any one node, which may be stale.
     *
     * @throws io.holdfast.client.errors.ClusterUnavailableException if no node that knows the value answers
     */
    StaleAnswer<T> getStale();

    /** Returns a view of this value for stale reads. Does not block. */
    default StaleValue<T> stale() {
        return this::getStale;
    }

    /**
     * Returns the changes of this value, for a watch. Each write is a change of the type {@code SET}, without a key.
     * The watch ends when the name is deleted. Does not block.
     *
     * @throws IllegalStateException if the value has no name
     */
    default Changes<Void, T> changes() {
        throw new UnsupportedOperationException("changes");
    }

    /** Returns the current value, with the revision after which its {@link #changes} continue. */
    default Baseline<T> baseline() {
        throw new UnsupportedOperationException("baseline");
    }

    /** Returns the current value like {@link #baseline}, on the client's callback executor. */
    default CompletableFuture<Baseline<T>> baselineAsync() {
        throw new UnsupportedOperationException("baselineAsync");
    }

    /** Sets the value. */
    void set(T value);

    /** Sets the value like {@link #set}, without blocking. */
    CompletableFuture<@Nullable Void> setAsync(T value);

    /**
     * Sets the value to {@code update} if it is {@code expected}. Floating-point numbers are compared by their bits, as
     * by {@link Double#equals}.
     *
     * @return whether the value was set
     */
    boolean compareAndSet(T expected, T update);

    /** Sets the value like {@link #compareAndSet}, without blocking. */
    CompletableFuture<Boolean> compareAndSetAsync(T expected, T update);

    /** Adds {@code delta} and returns the previous value. */
    T getAndAdd(T delta);

    /** Adds {@code delta} like {@link #getAndAdd}, without blocking. */
    CompletableFuture<T> getAndAddAsync(T delta);

    /** Adds {@code delta} and returns the new value. */
    T addAndGet(T delta);

    /** Adds {@code delta} like {@link #addAndGet}, without blocking. */
    CompletableFuture<T> addAndGetAsync(T delta);

    /** Sets the value and returns the previous one. */
    T getAndSet(T value);

    /** Sets the value like {@link #getAndSet}, without blocking. */
    CompletableFuture<T> getAndSetAsync(T value);

    /**
     * Sets the value to the result of the function and returns it.
     *
     * <p>This is a compare-and-set loop: the function may be called several times and must have no side effects.
     */
    T update(UnaryOperator<T> function);

    /** Updates the value like {@link #update}. The loop and the function run on the client's callback executor. */
    CompletableFuture<T> updateAsync(UnaryOperator<T> function);

    @Override
    ValueInfo inspect();

    /** Returns the steps of transactions for this value. Does not block. */
    default ValueSteps<T> step() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
