// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.value;

import io.holdfast.client.object.StaleAnswer;

/** Stale reads of a value, which any node answers from its own state. */
public interface StaleValue<T> {
    /** Returns the value, like {@link SharedValue#getStale}. */
    StaleAnswer<T> get();
}
