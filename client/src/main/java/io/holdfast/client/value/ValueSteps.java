// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.value;

import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/**
 * Creates the steps of transactions for a value. Each step does what the method of {@link SharedValue} with its name
 * does.
 */
public interface ValueSteps<T> {
    /** Reads the value. */
    Read<T> get();

    /** Sets the value. */
    Step<@Nullable Void> set(T value);

    /** Sets the value if it is the expected one. The result is whether it did. */
    Step<Boolean> compareAndSet(T expected, T update);

    /** Sets the value. The result is the previous one. */
    Step<T> getAndSet(T value);

    /** Adds to the value. The result is the previous one. */
    Step<T> getAndAdd(T delta);

    /** Adds to the value. The result is the new one. */
    Step<T> addAndGet(T delta);
}
