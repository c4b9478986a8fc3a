// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.array;

import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/**
 * Creates the steps of transactions for an array. Each step does what the method of {@link SharedArray} with its name
 * does.
 */
public interface ArraySteps<T> {
    /** Reads a cell. */
    Read<T> get(int index);

    /** Sets a cell. */
    Step<@Nullable Void> set(int index, T value);

    /** Sets a cell if it has the expected value. The result is whether it did. */
    Step<Boolean> compareAndSet(int index, T expected, T update);

    /** Sets a cell. The result is its previous value. */
    Step<T> getAndSet(int index, T value);

    /** Adds to a cell. The result is its previous value. */
    Step<T> getAndAdd(int index, T delta);

    /** Adds to a cell. The result is its new value. */
    Step<T> addAndGet(int index, T delta);
}
