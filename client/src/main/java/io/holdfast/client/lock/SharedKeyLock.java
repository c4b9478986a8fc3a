// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.object.Guard;
import java.time.Duration;

/**
 * The lock of one key of a {@link SharedLockTable}. It has the contract of a {@link SharedRLock}, but is no object of
 * its own:
 *
 * <ul>
 *   <li>{@link #id} and {@link #name} are those of the table. Two instances are equal if table and key are equal.
 *   <li>It has no conditions, and a value cannot refer to it. Store the table and the key instead.
 *   <li>A {@link Guard} comes from {@link #guard} or from a handle. One that names {@link #id} is always stale.
 * </ul>
 *
 * <p>An acquire also throws {@link io.holdfast.client.errors.ResourceExhaustedException} if the client holds 100,000
 * locks, or if 1,000,000 keys of the table are in use.
 */
public interface SharedKeyLock extends SharedRLock {
    /** Returns the key. */
    String key();

    /**
     * Returns the guard of the grant that the calling thread, or the owner of this view, holds. Does not block.
     *
     * @throws IllegalMonitorStateException if the owner does not hold the lock, as far as this client knows
     */
    Guard guard();

    @Override
    SharedKeyLock ownedBy(long ownerTag);

    @Override
    SharedKeyLock withLease(Duration lease);

    /** Throws {@link UnsupportedOperationException}, because a condition would outlive a free key. */
    @Override
    SharedCondition newCondition();

    /** Throws {@link UnsupportedOperationException}, because a condition would outlive a free key. */
    @Override
    SharedCondition condition(String name);
}
