// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.OwnerInfo;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State of a {@link SharedLockTable}.
 *
 * @param object the identity of the table
 * @param lockDelay how long a key stays closed after the session or the lease of its holder has expired
 * @param onDeadlock how the keys handle deadlocks
 * @param keysInUse the number of keys that are held, awaited or closed
 * @param keys the first 100 of them, in the order of their UTF-8 bytes
 */
public record LockTableInfo(
        ObjectIdentity object, Duration lockDelay, DeadlockPolicy onDeadlock, long keysInUse, List<KeyInfo> keys)
        implements ObjectInfo {
    /**
     * State of one key. {@link SharedKeyLock#inspect} also lists its waiters.
     *
     * @param key the key
     * @param holder the owner of the current grant; null if the key is free
     * @param token the current fencing token; 0 if the key is free
     * @param holdCount the number of holds
     * @param heldFor the time since the key was granted
     * @param leaseLeft the rest of the lease; null if there is none
     * @param closedFor the remaining lock delay
     * @param waiters the number of requests that wait for the key
     */
    public record KeyInfo(
            String key,
            @Nullable OwnerInfo holder,
            long token,
            int holdCount,
            Duration heldFor,
            @Nullable Duration leaseLeft,
            Duration closedFor,
            long waiters) {}
}
