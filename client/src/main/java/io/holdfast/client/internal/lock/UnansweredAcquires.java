// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The asynchronous acquires of a client whose replies it has not read. A command that is sent behind one of them can
 * release its grant, so that the reply is outdated when it is read. There is at most one entry for each open future.
 *
 * <p>The monitor of this object guards all entries. It is also held while a grant is recorded, so a command finds
 * either the acquire or its hold.
 */
final class UnansweredAcquires {
    /** The acquires in the order of their calls, for each lock and each owner of a reentrant lock. */
    private final Map<HeldLocks.Key, Set<Acquire>> acquires = new HashMap<>();

    /** One acquire, and what later commands have done to its grant. */
    static final class Acquire {
        private final HeldLocks.Key key;
        volatile @Nullable CompletableFuture<?> result;

        /** The wait for a condition that was sent behind it. */
        @Nullable
        ConditionAwait waiting;

        /** Gets the handle, if an {@code unlock} that was sent behind the acquire can have released it. */
        final CompletableFuture<RemoteLockHandle> releasable = new CompletableFuture<>();

        private Acquire(HeldLocks.Key key) {
            this.key = key;
        }

        private boolean isOpen() {
            CompletableFuture<?> known = result;
            return known == null || !known.isDone();
        }
    }

    synchronized Acquire add(HeldLocks.Key key) {
        Acquire acquire = new Acquire(key);
        acquires.computeIfAbsent(key, absent -> new LinkedHashSet<>()).add(acquire);
        return acquire;
    }

    synchronized void remove(Acquire acquire) {
        Set<Acquire> ofKey = acquires.get(acquire.key);
        if (ofKey != null && ofKey.remove(acquire) && ofKey.isEmpty()) {
            acquires.remove(acquire.key);
        }
    }

    /** Returns the acquire that the cluster grants first, or null if there is none. */
    synchronized @Nullable Acquire oldest(HeldLocks.Key key) {
        for (Acquire acquire : acquires.getOrDefault(key, Set.of())) {
            if (acquire.isOpen()) {
                return acquire;
            }
        }
        return null;
    }

    /** Passes the grant of the oldest acquire to a wait. Returns false if there is no acquire. */
    synchronized boolean passOldestTo(ConditionAwait waiting, HeldLocks.Key key) {
        Acquire oldest = oldest(key);
        if (oldest != null) {
            oldest.waiting = waiting;
            remove(oldest);
        }
        return oldest != null;
    }
}
