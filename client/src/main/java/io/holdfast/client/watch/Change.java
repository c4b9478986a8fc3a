// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.watch;

import io.holdfast.client.codec.EncodedValue;
import io.holdfast.client.inspect.ObjectKind;
import org.jspecify.annotations.Nullable;

/**
 * A change of a named object. Instances are immutable.
 *
 * <p>{@link #key} and {@link #value} decode at each call, in the calling thread. So a value that cannot be decoded
 * causes an exception there, and does not affect the watch or other changes. Decoding a reference to a shared object
 * may block, to look the object up.
 */
public interface Change<K, V> {
    /** Type of a change. Later releases may add constants. */
    enum Type {
        /** An object was created with the name. */
        CREATED,
        /** The name was deleted. This is the last change of the object. */
        DELETED,
        /**
         * An entry of a dict or a namespace was written, even if it had this value before. Has a key and a value. For a
         * set, the key is a new element, and the value is null.
         */
        PUT,
        /** An entry was removed. Has a key and a {@linkplain Change#cause cause}. */
        REMOVED,
        /** All entries were removed. The keys have no changes of their own. */
        CLEARED,
        /**
         * A value, an event or a latch has a new state. The value is that of the value, a {@link Boolean} for an event,
         * and a {@link Long} for a latch.
         */
        SET,
        /**
         * A lock was granted, or a leader was elected. Has a token and a session; for locks by key also the key, and
         * for an election the value of the leader.
         */
        GRANTED,
        /** A grant has ended, for any reason. Has the token, the session and the key of the grant. */
        RELEASED,
        /** The leader of an election has published another value. Has a token and a value. */
        PROCLAIMED,
        /** The object has changed in another way, for example a queue or a list. Read it for its state. */
        CHANGED
    }

    /** Reason why an entry was removed. Later releases may add constants. */
    enum Cause {
        /** A command has removed the entry. */
        COMMAND,
        /** The time to live of the entry has passed. */
        EXPIRY,
        /** The session to which the entry was bound has ended. */
        SESSION
    }

    /** Returns the type of the change. */
    Type type();

    /**
     * Returns the revision of the change. Revisions have gaps, and several changes may have the same one. So store
     * {@link ChangeBatch#revision} to resume a watch.
     */
    long revision();

    /** Returns the name of the object. */
    String name();

    /** Returns the id of the object. A name that is deleted and opened again has another object. */
    long objectId();

    /** Returns the kind of the object. */
    ObjectKind kind();

    /**
     * Returns the key, or null if the type of the change has none.
     *
     * @throws io.holdfast.client.errors.DecodingException with the encoded key, if it cannot be decoded
     */
    @Nullable
    K key();

    /**
     * Returns the new value, or null if the type of the change has none. A stored null, and a reference to a deleted
     * object, are also returned as null.
     *
     * @throws io.holdfast.client.errors.DecodingException with the encoded value, if it cannot be decoded
     */
    @Nullable
    V value();

    /** Returns the key for another codec, or null if the type of the change has none. */
    @Nullable
    EncodedValue encodedKey();

    /** Returns the new value for another codec, or null if the type of the change has none. */
    @Nullable
    EncodedValue encodedValue();

    /** Returns why an entry was removed, or null unless the type is {@link Type#REMOVED}. */
    @Nullable
    Cause cause();

    /** Returns the fencing token of a grant, or 0 if the type of the change has none. */
    long token();

    /** Returns the session that has acquired a grant, or 0 if the type of the change has none. */
    long session();

    /** Returns whether the grant is one of a read lock. */
    boolean isShared();
}
