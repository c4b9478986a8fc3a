// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import java.time.Duration;

/**
 * Parameters of a {@link SharedRLock}. They are fixed when the lock is created. If a client opens the lock with other
 * parameters, it gets an {@link io.holdfast.client.errors.ObjectMismatchException}.
 *
 * @param lockDelay how long the lock stays closed after the session of its holder has expired; not negative
 * @param onDeadlock how the lock handles deadlocks
 */
public record RLockOptions(Duration lockDelay, DeadlockPolicy onDeadlock) {
    /** Options of a lock that has no lock delay and refuses deadlocks. */
    public static final RLockOptions DEFAULT = new RLockOptions(Duration.ZERO, DeadlockPolicy.REFUSE);

    /**
     * Checks the options.
     *
     * @throws IllegalArgumentException if the lock delay is negative
     */
    public RLockOptions {
        if (lockDelay.isNegative()) {
            throw new IllegalArgumentException("lockDelay is negative: " + lockDelay);
        }
    }

    /** @deprecated Use the constructor with a {@link DeadlockPolicy}. */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the annotation is not a dependency of the client
    public RLockOptions(Duration lockDelay, OnDeadlock onDeadlock) {
        this(lockDelay, DeadlockPolicy.valueOf(onDeadlock.name()));
    }

    /** Returns these options with another lock delay. */
    public RLockOptions lockDelay(Duration delay) {
        return new RLockOptions(delay, onDeadlock);
    }

    /** Returns these options with another deadlock policy. */
    public RLockOptions onDeadlock(DeadlockPolicy policy) {
        return new RLockOptions(lockDelay, policy);
    }

    /** @deprecated Use {@link #onDeadlock(DeadlockPolicy)}. */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the annotation is not a dependency of the client
    public RLockOptions onDeadlock(OnDeadlock policy) {
        return onDeadlock(DeadlockPolicy.valueOf(policy.name()));
    }
}
