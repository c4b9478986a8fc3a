// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.SharedMutex;

/** Contends for a Lock. */
final class LockWorkload extends MutexWorkload {

    @Override
    public String description() {
        return "Acquires a lock with and without a timeout, and makes guarded writes.";
    }

    @Override
    SharedMutex open(HoldfastClient client, String name) {
        return client.lock(name);
    }
}
