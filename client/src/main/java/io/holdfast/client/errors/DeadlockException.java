// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.errors;

import io.holdfast.client.inspect.OwnerInfo;
import java.time.Duration;
import java.util.List;

/**
 * Thrown if a wait for a lock would never end, because its holder waits, directly or indirectly, for a lock that the
 * caller holds.
 *
 * <p>The caller has not acquired the lock and does not wait for it. It still holds its other locks, for which other
 * owners wait. Release them and start again. Locks that are always acquired in the same order never cause a deadlock.
 *
 * <p>The cluster refuses only acquires without a timeout, and only if the options of the lock require this ({@link
 * io.holdfast.client.lock.DeadlockPolicy}).
 */
public final class DeadlockException extends HoldfastException {
    private static final long serialVersionUID = 1L;

    // not serialized, because the ids are useful only to this application
    private final transient List<Link> cycle;

    /**
     * One wait in the cycle.
     *
     * @param waiter the owner that waits
     * @param lock the id of the lock that it waits for
     * @param name the name of the lock; empty if it has none, and {@code table[key]} for a key
     * @param waited how long the owner has waited; zero for the caller, whose request was refused
     * @param holder the owner that holds the lock, which is the waiter of the next link
     * @param held how long it has held the lock
     */
    public record Link(OwnerInfo waiter, long lock, String name, Duration waited, OwnerInfo holder, Duration held) {}

    /**
     * Creates the exception.
     *
     * @param message the error, its cause and a remedy
     * @param cycle the waits, beginning with the caller's
     */
    public DeadlockException(String message, List<Link> cycle) {
        super(message);
        this.cycle = List.copyOf(cycle);
    }

    /**
     * Returns the waits of the cycle. The first link is the caller's, and the holder of the last link is the caller.
     */
    public List<Link> cycle() {
        return cycle;
    }
}
