// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.object.Guard;
import io.holdfast.client.step.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One hold of a {@link SharedLock} or a {@link SharedRLock}, with the fencing token of its grant.
 *
 * <pre>{@code
 * try (LockHandle held = lock.acquire()) {
 *     ledger.guardedBy(held).put("balance", 7); // refused if this client has lost the lock
 * }
 * }</pre>
 *
 * <p>A wait for a condition of the lock releases the lock and acquires it again. The handle stays valid, its {@link
 * #token} changes, and objects that are guarded by the handle use the new token.
 *
 * <p>A handle is not bound to a thread: any thread may release it, once. It is safe for use by multiple threads.
 */
public interface LockHandle extends AutoCloseable {
    /** Returns the current fencing token, which is greater than that of every earlier grant of any lock. */
    long token();

    /**
     * Returns the revision at which the lock was requested. Requests are granted in the order of their tickets. A wait
     * for a condition does not change the ticket. It is 0 if another client requested a lock that has no owner.
     */
    long ticket();

    /** Returns the lock that this handle holds. */
    SharedMutex lock();

    /** Returns the current fencing token as a guard, which can be sent to other processes. */
    Guard guard();

    /**
     * Returns whether this client knows that the handle still holds the lock. Does not block.
     *
     * <p>The result is true if the handle was not released, its session is {@link
     * io.holdfast.client.ConnectionState#CONNECTED} and its owner does not wait for a condition. If the hold
     * has a {@linkplain SharedMutex#withLease lease}, the result is false before the cluster ends that lease. The
     * result false does not prove that the lock is lost: while the client is suspended, it cannot know. The result true
     * does not prove that the lock is held: an operator may have called {@link SharedMutex#forceRelease}, and any
     * client may release a lock without an owner. Code that depends on the lock guards its commands ({@link
     * Guardable#guardedBy(LockHandle)}).
     */
    boolean isHeld();

    /**
     * Returns the time for which the lease lasts at least; zero if it may have ended, and empty if there is no lease.
     * Does not block.
     */
    default Optional<Duration> leaseLeft() {
        return Optional.empty();
    }

    /**
     * Lets the grant end after this time from now, with all its holds. The new end replaces the old one, even if it is
     * earlier. A grant without a lease gets one. If the call succeeds, the lock was held without a gap, even if {@link
     * #isHeld} was false meanwhile.
     *
     * @param lease positive
     * @throws IllegalMonitorStateException if this handle was already released, or its owner waits for a condition
     * @throws io.holdfast.client.errors.LeaseLostException if the lock was lost before
     * @throws UnsupportedOperationException if the cluster version is below 7
     */
    default void extendLease(Duration lease) {
        throw new UnsupportedOperationException("extendLease");
    }

    /** Changes the lease like {@link #extendLease}, without blocking. */
    default CompletableFuture<@Nullable Void> extendLeaseAsync(Duration lease) {
        throw new UnsupportedOperationException("extendLeaseAsync");
    }

    /**
     * Releases this hold. The release of the last hold frees the lock, which is then granted to the first waiter.
     *
     * @throws IllegalMonitorStateException if this handle was already released, or its owner waits for a condition
     * @throws io.holdfast.client.errors.LeaseLostException if the lock was lost before, because the session was lost,
     *     the lease has ended or the release was forced
     */
    void release();

    /** Releases this hold like {@link #release}, without blocking. */
    CompletableFuture<@Nullable Void> releaseAsync();

    /** Releases this hold like {@link #release}, or does nothing if this handle was already released. */
    @Override
    void close();

    /**
     * Returns {@link #release} as a step of a transaction. If the lock was lost, no step of that transaction takes
     * effect. Does not block.
     */
    default Step<@Nullable Void> releaseStep() {
        throw new UnsupportedOperationException(getClass().getName() + " has no steps of transactions.");
    }
}
