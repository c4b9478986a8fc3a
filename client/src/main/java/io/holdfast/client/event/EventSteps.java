// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.event;

import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/**
 * Creates the steps of transactions for an event. Each step does what the method of {@link SharedEvent} with its name
 * does.
 */
public interface EventSteps {
    /** Reads the flag. */
    Read<Boolean> isSet();

    /** Sets the flag. Its waiters return after the transaction, even if a later step clears it. */
    Step<@Nullable Void> set();

    /** Clears the flag. */
    Step<@Nullable Void> clear();
}
