// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot;

import io.holdfast.client.lock.LockHandle;

/** Bean that gives a method with {@link WithLock} its hold. It is thread-safe, and does not block. */
@FunctionalInterface
public interface CurrentLock {
    /**
     * Returns the hold of the innermost locked method of the calling thread, for guards. Do not release it.
     *
     * @throws IllegalStateException if the thread runs no such method, or has called it through {@code this}
     */
    LockHandle handle();

    /** Returns the fencing token of {@link #handle}, and throws like that method. */
    default long token() {
        return handle().token();
    }
}
