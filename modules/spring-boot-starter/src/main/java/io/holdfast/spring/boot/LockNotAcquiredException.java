// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot;

import io.holdfast.client.errors.HoldfastException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if the wait of a method with {@link WithLock} times out or is interrupted. The method has not run. After an
 * interrupt, the thread keeps its interrupt status.
 */
public final class LockNotAcquiredException extends HoldfastException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the method, the lock and the reason
     * @param cause the interrupt; null after a timeout
     */
    public LockNotAcquiredException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
