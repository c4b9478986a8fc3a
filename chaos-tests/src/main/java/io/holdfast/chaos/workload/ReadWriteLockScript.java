// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.errors.DeadlockException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.lock.DeadlockPolicy;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.lock.SharedReadWriteLock;

/** Downgrades a read/write lock, tries an upgrade, and forces a release, with each policy for deadlocks. */
final class ReadWriteLockScript implements Script {

    @Override
    public void run(Trial trial) {
        for (DeadlockPolicy policy : DeadlockPolicy.values()) {
            SharedReadWriteLock lock =
                    trial.create(client -> client.newReadWriteLock(new RLockOptions(Trial.LONG, policy)));
            SharedRLock other = lock.readLock().ownedBy(-1);
            LockHandle write = trial.get("acquire the write lock", lock.writeLock()::acquire);
            trial.timesOut("read beside a writer", null, () -> other.tryAcquire(Trial.SHORT));
            LockHandle read = trial.get("acquire the read lock too", lock.readLock()::acquire);
            trial.expect("downgrade", write::release, true, other::tryLock);
            trial.refuses("upgrade", DeadlockException.class, lock.writeLock()::acquire);
            trial.expect("count the readers", 2L, () -> lock.inspect().readerCount());
            trial.expect("forceRelease", lock::forceRelease, false, other::isLocked);
            trial.refuses("release a lost read lock", LeaseLostException.class, read::release);
        }
    }
}
