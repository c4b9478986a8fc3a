// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.lock;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Checks that the JDK's class passes the same tests. */
class ReentrantLockConditionTest extends ConditionContract {
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Condition condition = lock.newCondition();

    @Override
    Lock lock() {
        return lock;
    }

    @Override
    Condition condition() {
        return condition;
    }

    @Override
    long waiting() {
        lock.lock();
        try {
            return lock.getWaitQueueLength(condition);
        } finally {
            lock.unlock();
        }
    }

    @Override
    long queued() {
        return lock.getQueueLength();
    }
}
