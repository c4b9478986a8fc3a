// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.lock;

import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Shows that the JDK's class keeps the promises that the contract demands of ours. */
class ReentrantReadWriteLockTest extends ReadWriteContract {
    @Override
    ReadWriteLock newLock() {
        return new ReentrantReadWriteLock(true);
    }

    @Override
    int queueLength(ReadWriteLock lock) {
        return ((ReentrantReadWriteLock) lock).getQueueLength();
    }
}
