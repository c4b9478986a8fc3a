// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.list;

import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Creates the steps of transactions for a list. Each step does what the method of {@link SharedList} with its name
 * does. A step would wait while the cluster sorts or rearranges the list in pieces.
 */
public interface ListSteps<E extends @Nullable Object> {
    /** Reads an element. A negative index counts from the end. */
    Read<E> at(int index);

    /** Reads the number of elements. */
    Read<Long> size();

    /** Reads the version of the list, which is the revision of its last change. */
    Read<Long> version();

    /** Appends an element. The result is true. */
    Step<Boolean> add(E element);

    /** Inserts an element before an index. A negative index counts from the end. */
    Step<@Nullable Void> add(int index, E element);

    /** Appends elements with one step. The result is true. */
    Step<Boolean> addAll(Collection<? extends E> elements);

    /** Replaces an element. A negative index counts from the end. The result is the previous element. */
    Step<E> set(int index, E element);

    /** Removes an element. A negative index counts from the end. The result is the element. */
    Step<E> pop(int index);

    /** Removes all elements. */
    Step<@Nullable Void> clear();
}
