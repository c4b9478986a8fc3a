// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import io.holdfast.server.access.Login;
import io.holdfast.server.http.WebRequest;

/** Authenticated request of the API. */
record ApiCall(WebRequest request, Login login) {
    /** Returns a parameter that is a number; 0 if it is missing. */
    long number(String name) {
        String text = request.parameter(name);
        if (!text.matches("\\d{0,18}")) {
            throw new ApiException(400, "The parameter '" + name + "' must be a whole number.");
        }
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    /** Returns a parameter that is an id. */
    long id(String name) {
        long id = number(name);
        if (id == 0) {
            throw new ApiException(400, "The parameter '" + name + "' is missing.");
        }
        return id;
    }
}
