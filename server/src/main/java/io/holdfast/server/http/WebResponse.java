// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.http;

import io.holdfast.server.access.Authenticator;
import io.holdfast.server.access.LoginException;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;

/**
 * Response of the HTTP port.
 *
 * @param type the content type
 */
public record WebResponse(int status, String type, String body) {
    /** Returns a response with one line of text. */
    public static WebResponse text(int status, String line) {
        return new WebResponse(status, "text/plain; charset=utf-8", line + "\n");
    }

    /** Returns the response for credentials that an {@link Authenticator} has not accepted. Throws other failures. */
    public static WebResponse refused(Throwable failure, BiFunction<Integer, String, WebResponse> format) {
        if (!(failure.getCause() instanceof LoginException refusal)) {
            throw new CompletionException(failure);
        }
        return format.apply(refusal.isTemporary() ? 429 : 401, refusal.detail());
    }
}
