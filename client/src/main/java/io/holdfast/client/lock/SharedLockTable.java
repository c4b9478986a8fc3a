// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

import io.holdfast.client.object.SharedObject;

/**
 * A reentrant lock for each key. A key needs no creation, and uses no memory in the cluster or in the client while it
 * is free. So this is the kind for computed names.
 *
 * <pre>{@code
 * SharedLockTable orders = client.locks("orders"); // once
 *
 * try (LockHandle held = orders.get(orderId).acquire()) {
 *     states.guardedBy(held).put(orderId, "paid");
 * }
 * }</pre>
 *
 * <p>The rights to the table apply to all keys. The deletion of the table ends all grants and waits.
 */
public interface SharedLockTable extends SharedObject {
    /**
     * Returns the lock of a key. Sends nothing, and does not block. All instances for one key are the same lock, so
     * there is no reason to keep them.
     *
     * @param key 1 to 512 bytes of UTF-8
     * @throws IllegalArgumentException if the key is empty, too long or not well-formed Unicode
     */
    SharedKeyLock get(String key);

    /** Returns the parameters that all keys have. */
    RLockOptions options();

    @Override
    LockTableInfo inspect();
}
