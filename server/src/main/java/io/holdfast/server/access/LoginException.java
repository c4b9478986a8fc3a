// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import java.util.concurrent.CompletionException;

/** Thrown if credentials are not accepted. The message is for the caller, and contains no secret. */
public final class LoginException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean isTemporary;

    LoginException(String message, boolean isTemporary) {
        super(message, null, false, false);
        this.isTemporary = isTemporary;
    }

    /** Returns the exception with which a future of the {@link Authenticator} has failed. */
    public static LoginException of(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof LoginException refusal
                ? refusal
                : new LoginException("The node failed to check the credentials. Its log has the cause.", true);
    }

    /** Returns whether the credentials were not checked, so that the same ones may succeed later. */
    public boolean isTemporary() {
        return isTemporary;
    }

    /** Returns the message. */
    public String detail() {
        return String.valueOf(getMessage());
    }
}
