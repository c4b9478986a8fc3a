// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.http;

import io.holdfast.server.access.Credentials;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Request at the HTTP port.
 *
 * @param path the decoded path, without the query
 * @param parameters the values of the query and of a form in the body, by name
 * @param headers returns the value of a header; empty if there is none
 */
public record WebRequest(
        String method,
        String path,
        Map<String, List<String>> parameters,
        UnaryOperator<String> headers,
        Credentials credentials) {
    /** Returns the first value of a parameter; empty if there is none. */
    public String parameter(String name) {
        return parameters.getOrDefault(name, List.of("")).get(0);
    }

    /** Returns the value of a header; empty if there is none. */
    public String header(String name) {
        return headers.apply(name);
    }
}
