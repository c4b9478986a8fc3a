// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.dict;

import org.jspecify.annotations.Nullable;

/**
 * A change of an entry of a {@link CachedDict}. The key and the values are the instances of the cache, and must not be
 * modified. Their methods throw {@link io.holdfast.client.errors.DecodingException} if they cannot be decoded.
 */
public interface EntryChange<K, V> {
    /** Type of a change. */
    enum Type {
        /** The key was absent. */
        ADDED,
        /** The entry was written again. The values may be equal. */
        UPDATED,
        /** The entry was removed, alone or by {@code clear}. */
        REMOVED
    }

    /** Reason for a change. Later releases may add constants. */
    enum Cause {
        /** A command or transaction has changed the entry. */
        COMMAND,
        /** The time to live of the entry has passed. */
        EXPIRY,
        /** The session to which the entry was bound has ended. */
        SESSION,
        /** The entry existed when the listener was added. */
        INITIAL,
        /**
         * The cache or the listener was too far behind. The change is the difference between two states, and the
         * changes between them are unknown.
         */
        RELOADED
    }

    /** Returns the type of the change. */
    Type type();

    /** Returns the reason for the change. */
    Cause cause();

    /** Returns the revision of a state that includes the change. */
    long revision();

    /** Returns the key of the entry. */
    K key();

    /** Returns the previous value, or null if the entry was added. */
    @Nullable
    V oldValue();

    /** Returns the new value, or null if the entry was removed. */
    @Nullable
    V newValue();
}
