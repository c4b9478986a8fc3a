// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedKeyLock;
import io.holdfast.client.object.Guard;
import java.time.Duration;

/** The lock of one key of a table. */
final class RemoteKeyLock extends RemoteRLock implements SharedKeyLock {
    RemoteKeyLock(RLockOptions options, LockRequests requests) {
        super(options, requests);
    }

    @Override
    public String key() {
        return requests().key();
    }

    @Override
    protected String part() {
        return key();
    }

    @Override
    public Guard guard() {
        return held().guard();
    }

    @Override
    public SharedKeyLock ownedBy(long ownerTag) {
        return new RemoteKeyLock(options(), requests().ownedBy(() -> ownerTag));
    }

    @Override
    public SharedKeyLock withLease(Duration lease) {
        return new RemoteKeyLock(options(), requests().withLease(lease));
    }

    @Override
    public SharedCondition newCondition() {
        throw new UnsupportedOperationException(this + " has no conditions. Use a lock with a name (rlock).");
    }

    @Override
    public SharedCondition condition(String name) {
        return newCondition();
    }

    @Override
    public String toString() {
        return "SharedKeyLock[" + requests().label() + "]";
    }
}
