// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

/**
 * Timeout of a command that may wait.
 *
 * @param isGiven false if the command waits without a timeout
 */
public record Timeout(boolean isGiven, long nanos) {
    /** Timeout of a command that waits as long as necessary. */
    public static final Timeout NONE = new Timeout(false, 0);

    /** Returns whether the command only tries, and must not wait. */
    public boolean isZero() {
        return isGiven && nanos == 0;
    }
}
