// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import java.time.Duration;

/**
 * A <b>reentrant</b> lock that is shared by all clients of a cluster, with the contract of a fair {@link
 * java.util.concurrent.locks.ReentrantLock}. It survives the loss of a minority of the nodes, and the cluster frees it
 * when the session of its holder ends.
 *
 * <pre>{@code
 * SharedRLock lock = client.rlock("accounts");
 * lock.lock();
 * try {
 *     transfer(); // may lock it again
 * } finally {
 *     lock.unlock();
 * }
 * }</pre>
 *
 * <p>The owner of the lock is a thread of a client. Only the owner can release it. If the owner acquires it again, it
 * gets one more hold with the same fencing token. Tasks that do not stay on one thread, such as stages of a {@link
 * java.util.concurrent.CompletableFuture}, use an owner tag of their own ({@link #ownedBy}). An owner must not use the
 * lock from two threads at the same time. On the client's own threads, each callback is a new owner.
 *
 * <p><b>Deadlocks.</b> By default, an acquire without a timeout that would never end is refused with {@link
 * io.holdfast.client.errors.DeadlockException}, which names the owners that wait for each other in all clients. The
 * check assumes that each lock is released by its holder. {@link DeadlockPolicy#WAIT} disables it.
 *
 * <p><b>A distributed lock is a lease.</b> See {@link SharedLock}: code whose correctness depends on the lock must
 * guard its commands.
 *
 * <p>Memory consistency effects: as {@link SharedLock}.
 */
public interface SharedRLock extends SharedMutex {
    /**
     * Returns a view of this lock with an owner that is not a thread. Every caller that uses the view is the same
     * owner.
     *
     * @param ownerTag identifies the owner within this client. The tag of a thread is its {@link Thread#threadId() id},
     *     which is positive, so a negative number never collides with a thread
     */
    SharedRLock ownedBy(long ownerTag);

    @Override
    default SharedRLock withLease(Duration lease) {
        throw new UnsupportedOperationException("withLease");
    }

    /** Returns the parameters of the lock. */
    RLockOptions options();

    /**
     * Returns whether the calling thread, or the owner of this view, holds the lock, as far as this client knows. Does
     * not block. The result is false after the session was lost or a lease has ended, and true while the client is
     * suspended. Code that depends on the lock guards its commands.
     */
    boolean isHeldByCurrentThread();

    /**
     * Returns the number of holds of the calling thread, or of the owner of this view, as far as this client knows.
     * Does not block.
     */
    int getHoldCount();

    /**
     * Returns the fencing token with which the calling thread, or the owner of this view, holds the lock. Does not
     * block. A wait for a condition changes the token.
     *
     * @throws IllegalMonitorStateException if the owner does not hold the lock, as far as this client knows
     */
    long token();
}
