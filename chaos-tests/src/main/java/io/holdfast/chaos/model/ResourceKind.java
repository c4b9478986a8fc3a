// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

/** Kind of an object that is free or held, and has waiters while it is held. */
public enum ResourceKind {
    LOCK,
    RLOCK,
    KEY,
    WRITE_LOCK,
    ELECTION,
    /** Semaphore with one permit. */
    SEMAPHORE,
    /** Queue with one item, which its consumers receive and return. */
    QUEUE,
    /** Queue with room for one item, for which producers wait. A clear releases it. */
    FULL_QUEUE,
    /** Queue that counts as held while it has an item, and whose waiters join it. */
    JOINED_QUEUE,
    /** Event, which counts as held while it is not set. */
    EVENT,
    /** Latch, which counts as held while its count is 1. */
    LATCH;

    /** Returns the kind that an effect creates. */
    @SuppressWarnings("EnumOrdinal") // the choice is a random index
    public static ResourceKind of(Effect creation) {
        return values()[creation.choice() / Effect.RESOURCES];
    }

    boolean isLock() {
        return compareTo(WRITE_LOCK) <= 0;
    }

    boolean hasTokens() {
        return isLock() || this == ELECTION;
    }

    /** Returns whether a hold ends with its session. */
    boolean isOwned() {
        return compareTo(QUEUE) <= 0;
    }

    /** Returns whether its name can have a TTL. */
    boolean mayExpire() {
        return compareTo(QUEUE) >= 0;
    }

    /** Returns whether a release wakes all waiters. */
    boolean isSignal() {
        return compareTo(JOINED_QUEUE) >= 0;
    }
}
