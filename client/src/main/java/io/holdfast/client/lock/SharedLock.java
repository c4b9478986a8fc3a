// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import java.time.Duration;

/**
 * A lock that is shared by all clients of a cluster. It is fair and <b>not reentrant</b>. It survives the loss of a
 * minority of the nodes, and the cluster frees it when the session of its holder ends.
 *
 * <pre>{@code
 * SharedLock lock = client.lock("report/lock");
 * try (LockHandle held = lock.acquire()) {
 *     results.guardedBy(held).put("report", run());
 * }
 * }</pre>
 *
 * <p>It is also a {@link java.util.concurrent.locks.Lock}:
 *
 * <pre>{@code
 * lock.lock();
 * try {
 *     ...
 * } finally {
 *     lock.unlock();
 * }
 * }</pre>
 *
 * <p>A name stays until it is deleted. For computed names, such as one for each order, use a {@link SharedLockTable}.
 *
 * <p>The owner of the lock is the client. Any thread of the client may release it, through any instance for the same
 * lock. A thread that acquires the lock twice waits for itself.
 *
 * <p><b>A distributed lock is a lease.</b> A holder that is partitioned or suspended for longer than its session's time
 * to live loses the lock without noticing it. {@link LockHandle#isHeld()} returns what the client knows. A command that
 * is <em>guarded</em> by the handle ({@link Guardable#guardedBy(LockHandle)}) changes nothing after the lock was lost.
 * Code whose correctness depends on the lock must guard its commands.
 *
 * <p>Memory consistency effects: actions in a thread before it releases the lock <i>happen-before</i> actions in any
 * thread, of any client, after it acquires the lock next.
 */
public interface SharedLock extends SharedMutex {
    @Override
    default SharedLock withLease(Duration lease) {
        throw new UnsupportedOperationException("withLease");
    }

    /** Returns the parameters of the lock. */
    LockOptions options();

    /** Returns whether any client holds the lock. The same as {@link #isLocked}, with the name that Python uses. */
    default boolean locked() {
        return isLocked();
    }
}
