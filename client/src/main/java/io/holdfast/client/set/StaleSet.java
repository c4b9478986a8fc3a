// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.set;

import io.holdfast.client.object.StaleAnswer;
import org.jspecify.annotations.Nullable;

/**
 * Stale reads of a set, which any node answers from its own state. A later read can return an older state.
 *
 * <p>All methods block, and throw {@link io.holdfast.client.errors.ClusterUnavailableException} if no node that has
 * the set answers.
 */
public interface StaleSet<E extends @Nullable Object> {
    /**
     * Returns whether the set has the element.
     *
     * @throws IllegalArgumentException if no set can store the element
     */
    StaleAnswer<Boolean> contains(E element);

    /** Returns the number of elements. */
    StaleAnswer<Long> size();
}
