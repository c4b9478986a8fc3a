// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.protocol.v1.LockAcquired;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The commands of a client that can release a grant which has not arrived yet: an {@code unlock} or a wait for a
 * condition, sent behind an unanswered acquire or wait. Each grant that arrives is offered to the commands that were
 * sent behind its own, in their order. There is one entry for each such call, until the outcomes before it have
 * arrived.
 *
 * <p>The monitor of this object guards all entries and their state. It is also held while a grant is recorded, so a
 * command either finds the hold, or is offered it.
 */
final class OpenReleases {
    /** Position of a command that no other one is known to follow. */
    static final long LAST = Long.MAX_VALUE;

    /** The commands by position, for each lock and each owner of a reentrant lock. */
    private final Map<HeldLocks.Key, NavigableMap<Long, Release>> open = new HashMap<>();

    private volatile long position;

    /** A command that releases the current grant of its owner. */
    interface Release {
        /**
         * Handles the grant of an earlier command. Returns true if later commands cannot have released it.
         *
         * @param isImmediate whether the cluster has granted the lock before it applied the next command
         */
        boolean takes(LockHold granted, boolean isImmediate);

        /** Returns the handle for an earlier acquire whose grant this command has already taken, or null. */
        default @Nullable RemoteLockHandle join(LockAcquired acquired) {
            return null;
        }
    }

    /** Returns the position of a command that is sent now. Commands that are added later have greater ones. */
    long position() {
        return position;
    }

    /** Adds a command that is about to be sent, and returns its position. */
    synchronized long add(HeldLocks.Key key, Release release) {
        long next = position + 1;
        position = next;
        open.computeIfAbsent(key, absent -> new TreeMap<>()).put(next, release);
        return next;
    }

    synchronized void remove(HeldLocks.Key key, long at) {
        Map<Long, Release> ofKey = open.get(key);
        if (ofKey != null && ofKey.remove(at) != null && ofKey.isEmpty()) {
            open.remove(key);
        }
    }

    /** Offers the grant of the command at a position to the commands behind it. */
    synchronized void offer(HeldLocks.Key key, long at, LockHold granted, boolean isImmediate) {
        Map.Entry<Long, Release> next = behind(key, at);
        while (next != null && !next.getValue().takes(granted, isImmediate)) {
            next = behind(key, next.getKey());
        }
    }

    /** Returns the handle for an acquire at a position if the next command has already taken its grant, or null. */
    synchronized @Nullable RemoteLockHandle join(HeldLocks.Key key, long at, LockAcquired acquired) {
        Map.Entry<Long, Release> next = behind(key, at);
        return next == null ? null : next.getValue().join(acquired);
    }

    private Map.@Nullable Entry<Long, Release> behind(HeldLocks.Key key, long at) {
        NavigableMap<Long, Release> ofKey = open.get(key);
        return ofKey == null ? null : ofKey.higherEntry(at);
    }
}
