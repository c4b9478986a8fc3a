// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.step.Step;

/** Creates the steps of transactions for a lock. {@link LockHandle#releaseStep} releases it. */
public interface LockSteps {
    /**
     * Acquires the lock for the owner that commits the transaction, with the lease of the view. The step would wait if
     * {@link SharedMutex#tryLock()} would return false. The cluster refuses it for a lock that nobody owns.
     */
    Step<LockHandle> acquire();
}
