// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.lock;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockInfo;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.contract.OtherThread.Action;
import io.holdfast.contract.WaitKind;
import io.holdfast.contract.WaitKind.Wait;

/** Waits for locks and for their conditions. */
enum LockWaits {
    LOCK,
    RLOCK,
    UNOWNED_LOCK;

    WaitKind forLock() {
        return WaitKind.granting(name(), (mine, other, name) -> lock(mutex(mine, name), mutex(other, name)));
    }

    WaitKind forCondition() {
        return new WaitKind(
                "CONDITION_OF_" + this,
                true,
                null,
                this::lockOf,
                (mine, other, name) -> condition(lockOf(mine, name), lockOf(other, name), name));
    }

    private SharedMutex lockOf(HoldfastClient client, String condition) {
        return mutex(client, condition + "/lock");
    }

    private SharedMutex mutex(HoldfastClient client, String name) {
        return switch (this) {
            case LOCK -> client.lock(name);
            case RLOCK -> client.rlock(name).ownedBy(7);
            case UNOWNED_LOCK -> client.lock(name, LockOptions.DEFAULT.ownedByNobody());
        };
    }

    private static Wait lock(SharedMutex mine, SharedMutex other) throws InterruptedException {
        LockHandle blocker = other.acquire();
        return new Wait(
                mine::tryAcquire,
                mine::tryAcquireAsync,
                other::getQueueLength,
                blocker::release,
                result -> tokenInClient(mine, (LockHandle) result),
                () -> tokenInCluster(other));
    }

    private static Wait condition(SharedMutex mine, SharedMutex other, String name) throws InterruptedException {
        SharedCondition waiting = mine.condition(name);
        SharedCondition signalling = other.condition(name);
        LockHandle held = mine.acquire();
        if (mine instanceof SharedRLock) {
            mine.lock(); // a second hold
        }
        Action signal = () -> {
            LockHandle signaller = other.acquire();
            signalling.signal();
            signaller.release();
        };
        return new Wait(
                waiting::await,
                waiting::awaitAsync,
                signalling::getWaitQueueLength,
                signal,
                result -> tokenInClient(mine, held),
                () -> tokenInCluster(other));
    }

    /** Returns -1 if the lock and its handle disagree. */
    private static long tokenInClient(SharedMutex lock, LockHandle handle) {
        boolean isHeld = handle != null && handle.isHeld();
        if (lock instanceof SharedRLock reentrant && reentrant.isHeldByCurrentThread() != isHeld) {
            return -1;
        }
        return isHeld ? handle.token() : 0;
    }

    private static long tokenInCluster(SharedMutex lock) {
        LockInfo info = lock.inspect();
        return info.held() ? info.token() : 0;
    }
}
