// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.step;

import org.jspecify.annotations.Nullable;

/**
 * A step that reads one value. It also creates conditions on its result, which the cluster tests.
 *
 * <p>The cluster compares encoded values, as it does for {@code replace} and {@code compareAndSet}. Only integers and
 * floating-point numbers have an order: with another operand the commit throws {@link IllegalArgumentException}, and
 * with another stored value {@link ClassCastException}.
 *
 * @param <T> the type of the result
 */
public interface Read<T extends @Nullable Object> extends Step<T> {
    /** Returns the condition that the result equals this value. For a dict, null stands for an absent key. */
    Precondition isEqualTo(T value);

    /** Returns the opposite of {@link #isEqualTo}. */
    Precondition isNotEqualTo(T value);

    /** Returns the condition that the dict or namespace does not have the key. Other results are never absent. */
    Precondition isAbsent();

    /** Returns the opposite of {@link #isAbsent}. */
    Precondition isPresent();

    /** Returns the condition that the result is present, and less than this number. */
    Precondition isLessThan(T number);

    /** Returns the condition that the result is present, and at most this number. */
    Precondition isAtMost(T number);

    /** Returns the condition that the result is present, and greater than this number. */
    Precondition isGreaterThan(T number);

    /** Returns the condition that the result is present, and at least this number. */
    Precondition isAtLeast(T number);
}
