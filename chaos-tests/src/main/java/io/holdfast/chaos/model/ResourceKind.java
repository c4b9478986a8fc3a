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
    /** Event, which counts as held while it is not set. */
    EVENT,
    /** Latch, which counts as held while its count is 1. */
    LATCH;

    /** Returns the kind that an effect creates. */
    @SuppressWarnings("EnumOrdinal") // the choice is a random index
    public static ResourceKind of(Effect creation) {
        return values()[creation.choice()];
    }

    boolean isLock() {
        return compareTo(WRITE_LOCK) <= 0;
    }

    boolean hasTokens() {
        return isLock() || this == ELECTION;
    }

    /** Returns whether no session owns a hold, and a release wakes all waiters. */
    boolean isSignal() {
        return this == EVENT || this == LATCH;
    }
}
