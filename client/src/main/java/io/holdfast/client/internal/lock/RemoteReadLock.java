// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedRLock;
import java.time.Duration;

/** The read lock of a read/write lock. */
final class RemoteReadLock extends RemoteRLock {
    RemoteReadLock(RLockOptions options, LockRequests requests) {
        super(options, requests);
    }

    @Override
    protected String part() {
        return "read";
    }

    @Override
    public SharedRLock ownedBy(long ownerTag) {
        return new RemoteReadLock(options(), requests().ownedBy(() -> ownerTag));
    }

    @Override
    public SharedRLock withLease(Duration lease) {
        return new RemoteReadLock(options(), requests().withLease(lease));
    }

    @Override
    public SharedCondition newCondition() {
        throw noConditions();
    }

    @Override
    public SharedCondition condition(String name) {
        throw noConditions();
    }

    private static UnsupportedOperationException noConditions() {
        return new UnsupportedOperationException("A read lock has no conditions. Use those of the write lock.");
    }

    @Override
    public String toString() {
        return "SharedRLock[" + object + ", read lock]";
    }
}
