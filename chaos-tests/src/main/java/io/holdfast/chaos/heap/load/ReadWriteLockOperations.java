// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.lock.SharedReadWriteLock;

/** Read/write locks. The operations of RLocks cover the other methods of their modes. */
final class ReadWriteLockOperations {
    private ReadWriteLockOperations() {}

    static KindOperations all() {
        return new KindOperations("readwritelock")
                .with(
                        "readLock",
                        context -> LockOperations.heldFor(
                                context, any(context).readLock().tryAcquire(context.patience())))
                .with(
                        "writeLock",
                        context -> LockOperations.heldFor(
                                context, any(context).writeLock().tryAcquire(context.patience())))
                .with("forceRelease", context -> any(context).forceRelease())
                .with("inspect", context -> any(context).inspect());
    }

    private static SharedReadWriteLock any(OperationContext context) {
        return context.open(context.name("readwritelock"), context.client()::readWriteLock);
    }
}
