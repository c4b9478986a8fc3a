// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.errors;

/**
 * Thrown if other calls have changed what an optimistic transaction had read, in each of its attempts.
 *
 * <p>No attempt has taken effect. Retry later, or let the callers take turns with a lock.
 */
public final class TransactionConflictException extends HoldfastException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the error, its cause and a remedy
     */
    public TransactionConflictException(String message) {
        super(message);
    }
}
