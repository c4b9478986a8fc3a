// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.latch;

import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/**
 * Creates the steps of transactions for a latch. Each step does what the method of {@link SharedLatch} with its name
 * does.
 */
public interface LatchSteps {
    /** Reads the count. */
    Read<Long> getCount();

    /** Decreases the count, unless it is zero. */
    Step<@Nullable Void> countDown();

    /** Sets the count if it is zero. The result is whether it did. */
    Step<Boolean> trySetCount(int count);
}
