// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.semaphore;

import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/**
 * Creates the steps of transactions for a semaphore. Each step does what the method of {@link SharedSemaphore} with its
 * name does.
 */
public interface SemaphoreSteps {
    /** Acquires permits that have an owner. The step would wait if too few are available, or if others wait. */
    Step<@Nullable Void> acquire(int permits);

    /** Releases permits. */
    Step<@Nullable Void> release(int permits);
}
