// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

/** Thrown if a change of the access rules is not valid. The message is for the administrator. */
public final class InvalidChangeException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidChangeException(String message) {
        super(message);
    }
}
