// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.object.SharedObject;
import java.util.concurrent.locks.ReadWriteLock;

/**
 * A lock for many readers or one writer that is shared by all clients of a cluster, with the contract of a fair {@link
 * java.util.concurrent.locks.ReentrantReadWriteLock}.
 *
 * <pre>{@code
 * SharedReadWriteLock catalog = client.readWriteLock("catalog");
 * try (LockHandle held = catalog.readLock().acquire()) {
 *     export(); // other readers run too, but no writer
 * }
 * }</pre>
 *
 * <p>Each mode is a {@link SharedRLock}, with handles, tokens, leases, owner tags and asynchronous variants. Both modes
 * wait in one queue, so a new reader waits behind a waiting writer. An owner that holds either mode gets the read lock
 * at once. So a writer <i>downgrades</i> by acquiring the read lock and releasing the write lock. A reader that waits
 * for the write lock without a timeout, or for a condition, gets a {@link io.holdfast.client.errors.DeadlockException}.
 *
 * <p>Each reader has a fencing token of its own. A command that it guards takes effect only while that reader holds the
 * lock, so no other owner has held the write lock since.
 *
 * <p>In a container, each mode is stored as a reference to the whole lock. Instances are thread-safe. Memory
 * consistency effects: as {@link SharedLock}.
 */
public interface SharedReadWriteLock extends ReadWriteLock, SharedObject {
    /**
     * Returns the read lock, which at most 100,000 owners can hold. Does not block. It has no conditions, and its
     * {@code inspect} describes the oldest reader.
     */
    @Override
    SharedRLock readLock();

    /** Returns the write lock. Does not block. */
    @Override
    SharedRLock writeLock();

    /** Returns the parameters of the lock. The lock delay after a reader has expired keeps only writers out. */
    RLockOptions options();

    /**
     * Frees both modes like {@link SharedMutex#forceRelease}. That method of either mode does the same.
     *
     * @return whether the lock was held in any mode
     */
    boolean forceRelease();

    @Override
    ReadWriteLockInfo inspect();
}
