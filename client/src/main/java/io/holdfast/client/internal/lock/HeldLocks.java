// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The locks that a client holds. {@code unlock()} has no handle, so it finds the hold here. All instances for the locks
 * of a client share this object.
 */
public final class HeldLocks {
    /** Number of holds up to which none is {@linkplain #forgetEnded forgotten}. */
    private static final int REMEMBERED = 1_024;

    private final Map<Key, LockHold> current = new ConcurrentHashMap<>();
    private volatile int forgetAbove = REMEMBERED;

    /**
     * The grants of locks without an owner. Another client may release them, so they are kept only as long as the
     * application has their handle.
     */
    private final Set<LockHold> unowned = Collections.newSetFromMap(new WeakHashMap<>());

    private final OpenReleases openReleases = new OpenReleases();
    private final boolean areShared;

    /**
     * Key of a lock and an owner; {@code part} is the key within a lock table, or empty. It overrides {@code equals}
     * and {@code hashCode}, because generating them would delay the first lock of a process.
     */
    record Key(long lock, String part, long owner) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && key.lock == lock && key.owner == owner && key.part.equals(part);
        }

        @Override
        public int hashCode() {
            return Long.hashCode(31 * lock + owner) ^ part.hashCode();
        }
    }

    HeldLocks(boolean areShared) {
        this.areShared = areShared;
    }

    /** Returns whether these are the holds of read locks. */
    boolean areShared() {
        return areShared;
    }

    OpenReleases openReleases() {
        return openReleases;
    }

    /** Returns the hold that a grant belongs to: the existing one with the same token, or the new one. */
    LockHold join(LockHold granted) {
        LockHold known = add(granted);
        return known.token() == granted.token() ? known : granted;
    }

    /**
     * Adds a hold, unless there is a newer one. Several threads process replies, so an older grant can arrive later.
     */
    LockHold add(LockHold held) {
        if (!held.isOwned()) {
            synchronized (unowned) {
                unowned.add(held);
            }
            return held;
        }
        if (current.size() > forgetAbove) {
            forgetEnded();
        }
        return current.merge(held.key(), held, (a, b) -> a.token() >= b.token() ? a : b);
    }

    /**
     * Forgets holds that have ended without a release: a program may leave that to the lease. They stay for
     * a while, so that a late {@code unlock} can report the loss. The search runs when the map has doubled.
     */
    private void forgetEnded() {
        long now = System.nanoTime();
        for (LockHold held : current.values()) {
            if (held.isForgettable(now)) {
                held.lose(held.token(), held.isLost() ? held.loss() : LockRequests.LEASE_ENDED);
                remove(held);
            }
        }
        forgetAbove = Math.max(REMEMBERED, 2 * current.size());
    }

    void remove(LockHold gone) {
        if (gone.isOwned()) {
            current.remove(gone.key(), gone);
        } else {
            synchronized (unowned) {
                unowned.remove(gone);
            }
        }
    }

    /** Ends a hold, because the lock has been granted again. */
    void replaced(LockHold older) {
        older.lose(older.token(), "Another caller has released it.");
        remove(older);
    }

    /** Returns the newest grant of a lock without an owner, or null if there is none or it is known to end. */
    @Nullable
    LockHold unowned(long lock) {
        synchronized (unowned) {
            return newest(unowned, lock).filter(LockHold::isKept).orElse(null);
        }
    }

    /** Returns the hold of an owner, or null if it does not hold the lock. */
    @Nullable
    LockHold of(Key owner) {
        return current.get(owner);
    }

    /** Returns the newest hold of any owner, or null if there is none. */
    @Nullable
    LockHold newest(long lock) {
        return newest(current.values(), lock).orElse(null);
    }

    private static Optional<LockHold> newest(Collection<LockHold> holds, long lock) {
        return holds.stream().filter(held -> held.lockId() == lock).max(Comparator.comparingLong(LockHold::token));
    }
}
