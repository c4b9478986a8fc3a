// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.SharedMutex;

/** Contends for one key of a lock table, whose rows come and go. */
final class LockTableWorkload extends RLockWorkload {

    @Override
    public String description() {
        return "Acquires and reenters the lock of a key, and makes guarded writes.";
    }

    @Override
    SharedMutex open(HoldfastClient client, String name) {
        return client.locks(name).get("key");
    }
}
