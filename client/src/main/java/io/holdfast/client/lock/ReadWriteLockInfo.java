// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.OwnerInfo;
import java.time.Duration;
import java.util.List;

/**
 * State of a {@link SharedReadWriteLock}.
 *
 * @param object the identity of the lock
 * @param writeLock the state of the write lock, with the requests that wait for either mode
 * @param readerCount the number of owners that hold the read lock
 * @param readers the first 100 of them, in the order of their tokens
 */
public record ReadWriteLockInfo(ObjectIdentity object, LockInfo writeLock, long readerCount, List<Reader> readers)
        implements ObjectInfo {
    /**
     * Grant of the read lock.
     *
     * @param owner its owner
     * @param token its fencing token
     * @param holdCount the number of holds
     * @param heldFor the time since it was granted
     */
    public record Reader(OwnerInfo owner, long token, int holdCount, Duration heldFor) {}

    /** Returns the parameters of the lock. */
    public RLockOptions options() {
        return new RLockOptions(writeLock.lockDelay(), writeLock.onDeadlock());
    }
}
