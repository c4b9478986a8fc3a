// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedMutex;
import java.time.Duration;

/** Contends for an RLock. */
class RLockWorkload extends MutexWorkload {

    @Override
    public String description() {
        return "Acquires and reenters a reentrant lock, and makes guarded writes.";
    }

    @Override
    SharedMutex open(HoldfastClient client, String name) {
        return client.rlock(name);
    }

    @Override
    void whileHeld(Recorded<SharedMutex> lock, LockHandle handle, long session) {
        lock.call(
                "reenter",
                mutex -> {
                    try (LockHandle again = mutex.tryAcquire(Duration.ZERO)) {
                        return again == null ? 0L : again.token();
                    }
                },
                handle.token(),
                session);
    }
}
