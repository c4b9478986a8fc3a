// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedRLock;

/** RLocks. */
final class RLockOperations {
    private static final long HOLDER = -1;

    static final WaitKind WAIT = new WaitKind(
            "RLOCK",
            (holder, name) -> holder.rlock(name).ownedBy(HOLDER).acquire(),
            (client, name) -> {
                SharedRLock lock = client.rlock(name);
                return number -> lock.ownedBy(HOLDER - (1L + number)).acquireAsync();
            },
            (client, name) -> client.rlock(name).getQueueLength(),
            HoldfastClient::delete);

    private RLockOperations() {}

    static KindOperations all() {
        return LockOperations.mutex(new KindOperations("rlock", WAIT), LockOperations::anyRLock)
                .with("ownedBy", context -> {
                    SharedRLock lock =
                            context.client().rlock(context.name("rlock")).ownedBy(-1L - context.below(4));
                    LockOperations.heldFor(context, lock.tryAcquire(context.patience()));
                })
                .with("isHeldByCurrentThread", context -> {
                    SharedRLock lock = LockOperations.anyRLock(context);
                    LockHandle outer = lock.tryAcquire(context.patience());
                    if (outer != null) {
                        LockHandle inner = lock.acquire();
                        if (!lock.isHeldByCurrentThread() || lock.getHoldCount() != 2) {
                            lock.token(); // throws if the lock was lost, which is no fault
                        }
                        inner.release();
                        outer.release();
                    }
                });
    }
}
