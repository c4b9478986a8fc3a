// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.errors;

/**
 * Thrown if the cluster needs credentials, and those of the client are missing, wrong, expired or revoked.
 *
 * <p>The call was not sent and had no effect. A client that was connected before continues to try, and works again when
 * its credentials are valid.
 */
public final class AuthenticationException extends HoldfastException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param message the error, its cause and a remedy
     */
    public AuthenticationException(String message) {
        super(message);
    }
}
