// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.errors;

/**
 * Thrown if the user of the client lacks the right for a call, or loses it while the call waits. The call had no
 * effect, with two exceptions if it {@linkplain #hasWaited has waited}: a wait for a condition does not get its lock
 * back, and a wait for a barrier breaks the barrier.
 */
public final class PermissionDeniedException extends HoldfastException {
    private static final long serialVersionUID = 1L;

    private final boolean hasWaited;

    /**
     * Creates the exception.
     *
     * @param message the error, its cause and a remedy
     * @param hasWaited whether the user lost the right while the call waited
     */
    public PermissionDeniedException(String message, boolean hasWaited) {
        super(message);
        this.hasWaited = hasWaited;
    }

    /** Returns whether the user lost the right while the call waited. */
    public boolean hasWaited() {
        return hasWaited;
    }
}
