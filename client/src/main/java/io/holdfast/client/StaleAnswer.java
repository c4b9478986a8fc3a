// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** @deprecated Use {@link io.holdfast.client.object.StaleAnswer}. */
@Deprecated
public interface StaleAnswer<T extends @Nullable Object> {
    /** Returns {@link io.holdfast.client.object.StaleAnswer#value()}. */
    T value();

    /** Returns {@link io.holdfast.client.object.StaleAnswer#age()}. */
    Duration age();

    /** Returns {@link io.holdfast.client.object.StaleAnswer#appliedIndex()}. */
    long appliedIndex();
}
