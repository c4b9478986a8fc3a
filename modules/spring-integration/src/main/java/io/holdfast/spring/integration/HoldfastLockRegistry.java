// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.integration;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import java.util.concurrent.locks.Lock;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Registry of locks by key, for Spring Integration 6 and 7. Thread-safe.
 *
 * <p>The locks are reentrant and fair. A thread holds a lock until it unlocks it or the session ends, so no task has to
 * renew it. A free lock leaves nothing behind. Keys are strings.
 *
 * <p>If a hold is lost, or in doubt because the cluster has not answered for the grace period, a repeated acquire
 * throws {@link org.springframework.dao.CannotAcquireLockException}, and the last {@code unlock} throws {@link
 * java.util.ConcurrentModificationException}. Other failures cause the exceptions of the client.
 */
@SuppressWarnings("rawtypes") // the interface has no type parameter in version 6
public final class HoldfastLockRegistry implements LockRegistry {
    private final Holds holds;

    /**
     * Opens the lock table with this name, and creates it if it does not exist. If the client has no session, or the
     * table is deleted, the next acquire does this. The caller closes the client.
     */
    public HoldfastLockRegistry(HoldfastClient client, String name) {
        this.holds = new Holds(client, name);
    }

    /** Returns the lock of a key, which must be a string. Does not block. */
    @Override
    public Lock obtain(Object key) {
        return new RegistryLock(holds, key);
    }

    /**
     * Returns the hold of the calling thread, for its fencing token and to guard commands. Does not block. Release the
     * hold with {@code unlock}, not with the handle.
     *
     * @throws IllegalMonitorStateException if the thread does not hold the lock of this key
     */
    public LockHandle handle(String key) {
        return holds.handle(key);
    }
}
