// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.errors;

/**
 * Thrown if the client no longer owns something that it had acquired: a lock, permits of a semaphore or a delivery of a
 * queue. Its session was lost, the lease of the lock has ended, or the release was forced.
 *
 * <p>Other clients <b>may</b> have acquired it in the meantime. Commands that were guarded by the token of the lost
 * lock have had no effect since then.
 */
public final class LeaseLostException extends IllegalMonitorStateException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the error, its cause and a remedy
     */
    public LeaseLostException(String message) {
        super(message);
    }
}
