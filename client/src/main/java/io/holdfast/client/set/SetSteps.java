// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.set;

import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Creates the steps of transactions for a set. Each step does what the method of {@link SharedSet} with its name does.
 */
public interface SetSteps<E extends @Nullable Object> {
    /** Reads whether the set has the element. */
    Read<Boolean> contains(E element);

    /** Reads the number of elements. */
    Read<Long> size();

    /** Reads a number that grows whenever an element is added or removed. */
    Read<Long> version();

    /** Adds an element. The result is true if it is new. */
    Step<Boolean> add(E element);

    /** Removes an element. The result is true if it was present. */
    Step<Boolean> remove(E element);

    /** Removes elements, and then adds others. The result is true if any was removed or added. */
    Step<Boolean> update(Collection<? extends E> remove, Collection<? extends E> add);

    /** Removes all elements. */
    Step<@Nullable Void> clear();
}
