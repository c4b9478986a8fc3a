// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.step;

import org.jspecify.annotations.Nullable;

/**
 * A call that a transaction makes. The method {@code step()} of a shared object creates steps.
 *
 * <p>Creating a step encodes its arguments, and sends nothing. A step is immutable, and can be part of several
 * transactions of the client that has opened its object. It keeps the guards and options of the view that created it.
 *
 * @param <T> the type of the result
 */
public interface Step<T extends @Nullable Object> {
    /** Returns this step without its result, so that a large previous value is not sent to the client. */
    Step<@Nullable Void> withoutResult();
}
