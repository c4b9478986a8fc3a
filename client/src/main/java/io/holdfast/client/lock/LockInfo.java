// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.inspect.LockInspection;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.OwnerInfo;
import io.holdfast.client.inspect.WaiterList;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * State of a {@link SharedLock} or a {@link SharedRLock}.
 *
 * @param object the identity of the lock, whose kind distinguishes the two; for a {@link SharedKeyLock}, of its table
 * @param owned whether the session that acquires the lock owns it
 * @param lockDelay how long the lock stays closed after the session of its holder has expired
 * @param onDeadlock how the lock handles deadlocks
 * @param held whether the lock is held
 * @param holder the owner of the current grant; null if the lock is free or has no owner
 * @param token the current fencing token; 0 if the lock is free
 * @param holdCount the number of holds
 * @param heldFor the time since the lock was granted
 * @param closedFor the remaining lock delay after the session of a holder has expired
 * @param waiters the requests that wait for the lock
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record LockInfo(
        ObjectIdentity object,
        boolean owned,
        Duration lockDelay,
        DeadlockPolicy onDeadlock,
        boolean held,
        @Nullable OwnerInfo holder,
        long token,
        int holdCount,
        Duration heldFor,
        Duration closedFor,
        WaiterList waiters)
        implements ObjectInfo, LockInspection {}
