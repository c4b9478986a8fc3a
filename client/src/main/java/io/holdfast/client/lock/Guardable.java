// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.object.Guard;

/**
 * An object whose commands can be guarded by a lock.
 *
 * <p>A guarded command takes effect only while the lock is held by the grant that guards it. So a client that has lost
 * the lock without noticing it cannot change anything.
 *
 * @param <S> the type of the object
 */
public interface Guardable<S> {
    /**
     * Returns a view of this object whose commands take effect only while {@code held} holds its lock.
     *
     * <p>After the lock was lost or released, the commands of the view change nothing. They throw {@link
     * io.holdfast.client.errors.StaleTokenException}, or {@link io.holdfast.client.errors.SessionLostException} if the
     * lock was lost together with its session. While the client is {@link
     * io.holdfast.client.ConnectionState#SUSPENDED}, they wait. Reads are not guarded.
     *
     * @throws IllegalArgumentException if the lock is in another cluster
     */
    S guardedBy(LockHandle held);

    /**
     * Returns a view of this object whose commands take effect only while the token of the guard is current. Any client
     * may hold the lock. Otherwise as {@link #guardedBy(LockHandle)}.
     */
    S guardedBy(Guard guard);

    /** @deprecated Use {@link #guardedBy(Guard)}. */
    @Deprecated
    default S guardedBy(io.holdfast.client.Guard guard) {
        return guardedBy(new Guard(guard.lock(), guard.token()));
    }
}
