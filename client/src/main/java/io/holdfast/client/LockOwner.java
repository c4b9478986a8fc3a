// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import io.holdfast.client.internal.concurrent.Owner;

/**
 * The owner of the locks that some code acquires: a thread of the application, or one callback of a client. Code that
 * keeps state for each holder uses its tag as the key, because unrelated callbacks share threads. This class is
 * thread-safe, and no method blocks.
 */
public final class LockOwner {
    private final Owner owner = Owner.current();
    private final long tag = Owner.currentTag();

    private LockOwner() {}

    /** Returns the owner of the calling code. */
    public static LockOwner current() {
        return new LockOwner();
    }

    /** Returns the number of this owner, as {@link io.holdfast.client.lock.SharedRLock#ownedBy} takes it. */
    public long tag() {
        return tag;
    }

    /** Returns whether the thread or the callback has ended. Its locks stay held. */
    public boolean hasEnded() {
        return owner.hasEnded();
    }
}
