// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

/**
 * Determines how a lock handles an acquire without a timeout that would never be granted, because the owners of several
 * locks would wait for each other. An acquire with a timeout always waits.
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public enum DeadlockPolicy implements OnDeadlock {
    /**
     * The acquire fails with {@link io.holdfast.client.errors.DeadlockException}. An application that chooses this
     * policy for a {@link SharedLock} guarantees that the thread that has acquired the lock releases it. The cluster
     * relies on this.
     */
    REFUSE,
    /** The acquire waits. */
    WAIT
}
