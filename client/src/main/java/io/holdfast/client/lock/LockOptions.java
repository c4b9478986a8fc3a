// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import java.time.Duration;

/**
 * Parameters of a {@link SharedLock}. They are fixed when the lock is created. If a client opens the lock with other
 * parameters, it gets an {@link io.holdfast.client.errors.ObjectMismatchException}.
 *
 * <pre>{@code
 * SharedLock lock = client.lock("report", LockOptions.DEFAULT.lockDelay(Duration.ofSeconds(5)));
 * }</pre>
 *
 * @param owned whether the session that acquires the lock owns it. Only that session can release the lock, and its end
 *     frees the lock. If false, any session can release the lock, and the lock stays held when its session ends
 * @param lockDelay how long the lock stays closed after the session of its holder has expired; not negative
 * @param onDeadlock how the lock handles deadlocks; a lock without an owner must use {@link DeadlockPolicy#WAIT}
 */
public record LockOptions(boolean owned, Duration lockDelay, DeadlockPolicy onDeadlock) {
    /** Options of a lock that is owned by the session, has no lock delay, and waits in a deadlock. */
    public static final LockOptions DEFAULT = new LockOptions(true, Duration.ZERO, DeadlockPolicy.WAIT);

    /**
     * Checks the options.
     *
     * @throws IllegalArgumentException if the lock delay is negative, or a lock without an owner shall refuse deadlocks
     */
    public LockOptions {
        if (lockDelay.isNegative()) {
            throw new IllegalArgumentException("lockDelay is negative: " + lockDelay);
        }
        if (!owned && onDeadlock == DeadlockPolicy.REFUSE) {
            throw new IllegalArgumentException(
                    "A lock without an owner cannot refuse deadlocks, because any client may release it. Use WAIT.");
        }
    }

    /** @deprecated Use the constructor with a {@link DeadlockPolicy}. */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the annotation is not a dependency of the client
    public LockOptions(boolean owned, Duration lockDelay, OnDeadlock onDeadlock) {
        this(owned, lockDelay, DeadlockPolicy.valueOf(onDeadlock.name()));
    }

    /** Returns these options for a lock without an owner, like the locks of Python. */
    public LockOptions ownedByNobody() {
        return new LockOptions(false, lockDelay, onDeadlock);
    }

    /** Returns these options with another lock delay. */
    public LockOptions lockDelay(Duration delay) {
        return new LockOptions(owned, delay, onDeadlock);
    }

    /** Returns these options with another deadlock policy. */
    public LockOptions onDeadlock(DeadlockPolicy policy) {
        return new LockOptions(owned, lockDelay, policy);
    }

    /** @deprecated Use {@link #onDeadlock(DeadlockPolicy)}. */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the annotation is not a dependency of the client
    public LockOptions onDeadlock(OnDeadlock policy) {
        return onDeadlock(DeadlockPolicy.valueOf(policy.name()));
    }
}
