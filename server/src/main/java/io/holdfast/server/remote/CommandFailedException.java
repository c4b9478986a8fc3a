// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

/** Thrown if a command has failed. The message says in one line for users what failed, why, and what to do. */
public final class CommandFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public CommandFailedException(String message) {
        super(message);
    }

    public CommandFailedException(String message, Throwable cause) {
        super(message, cause);
    }
}
