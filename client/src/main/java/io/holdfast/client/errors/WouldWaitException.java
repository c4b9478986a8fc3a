// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.errors;

/**
 * A transaction was refused because one of its steps cannot take effect at once: a lock is held, permits are missing,
 * a queue is full, or a list is busy. No step has taken effect, so the transaction may be committed again.
 */
public final class WouldWaitException extends HoldfastException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the error, its cause and a remedy
     */
    public WouldWaitException(String message) {
        super(message);
    }
}
