// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.semaphore;

import io.holdfast.client.semaphore.SemaphoreSteps;
import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/** Creates the steps of a semaphore. */
record RemoteSemaphoreSteps(SemaphoreRequests requests) implements SemaphoreSteps {
    @Override
    public Step<@Nullable Void> acquire(int permits) {
        return requests.acquireStep(permits);
    }

    @Override
    public Step<@Nullable Void> release(int permits) {
        return requests.releaseStep(permits);
    }
}
