// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.integration;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.RenewableLockRegistry;
import org.springframework.scheduling.TaskScheduler;

/**
 * Registry like {@link HoldfastLockRegistry} whose holds can have a time to live. It needs Spring Integration 7.
 * Thread-safe.
 *
 * <p>A hold with a time to live ends after that time, or earlier with the session. A repeated acquire does not change
 * the time. Only the holding thread can renew it; this blocks, and throws {@link IllegalStateException} if the hold is
 * lost. The registry renews holds only after {@link #setRenewalTaskScheduler}.
 */
public final class HoldfastDistributedLockRegistry implements RenewableLockRegistry<DistributedLock> {
    private final Holds holds;

    /**
     * Opens the lock table with this name, and creates it if it does not exist. If the client has no session, or the
     * table is deleted, the next acquire does this. The caller closes the client.
     */
    public HoldfastDistributedLockRegistry(HoldfastClient client, String name) {
        this.holds = new Holds(client, name);
    }

    /** Returns the lock of a key, which must be a string. Does not block. */
    @Override
    public DistributedLock obtain(Object key) {
        return new LeasedLock(holds, key);
    }

    /** Lets the first time to live of the hold begin again. If it has none, only confirms the hold. */
    @Override
    public void renewLock(Object key) {
        holds.renew(Holds.key(key), null);
    }

    /** Lets the hold end after this time from now. */
    @Override
    public void renewLock(Object key, Duration ttl) {
        holds.renew(Holds.key(key), Objects.requireNonNull(ttl, "ttl"));
    }

    /**
     * Has each later time to live renewed after each third of it, until its thread unlocks or ends. Does not block. The
     * renewals need no thread of the scheduler, so they continue while it is busy or shuts down.
     *
     * @param scheduler null for no renewal of later holds
     */
    @Override
    public void setRenewalTaskScheduler(@Nullable TaskScheduler scheduler) {
        holds.renewLeases(scheduler != null);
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

    private static final class LeasedLock extends RegistryLock implements DistributedLock {
        LeasedLock(Holds holds, Object key) {
            super(holds, key);
        }

        @Override
        public void lock(Duration ttl) {
            acquire(Objects.requireNonNull(ttl, "ttl"));
        }

        @Override
        public boolean tryLock(Duration timeout, Duration ttl) throws InterruptedException {
            return tryAcquire(timeout, Objects.requireNonNull(ttl, "ttl"));
        }
    }
}
