// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One hold of each of several locks, from {@link io.holdfast.client.HoldfastClient#lockAll} or {@link
 * io.holdfast.client.HoldfastClient#tryLockAll}. It is safe for use by multiple threads.
 *
 * <pre>{@code
 * try (LockGroup held = client.lockAll(List.of(accounts.get("ada"), accounts.get("bob")))) {
 *     transfer();
 * }
 * }</pre>
 */
public interface LockGroup extends AutoCloseable {
    /** Returns one handle for each lock, in the order in which they were acquired. The list cannot be changed. */
    List<LockHandle> handles();

    /**
     * Returns the handle of a lock, for its token, its lease or an early release. Does not block.
     *
     * @throws IllegalArgumentException if the lock is not in this group
     */
    LockHandle handle(SharedMutex lock);

    /** Returns whether {@link LockHandle#isHeld} is true for each handle. Does not block. */
    boolean isHeld();

    /**
     * Releases each handle that was not released yet. If a release fails, the others still take place.
     *
     * @throws io.holdfast.client.errors.LeaseLostException if a lock was lost before
     */
    void release();

    /** Releases the locks like {@link #release}, without blocking. */
    CompletableFuture<@Nullable Void> releaseAsync();

    /** Releases the locks like {@link #release}. */
    @Override
    void close();
}
