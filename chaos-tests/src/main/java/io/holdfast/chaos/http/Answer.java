// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/** Status and body of an HTTP response. */
public record Answer(int status, JsonNode json) {

    /** Returns whether the caller must repeat the request later. */
    boolean isTransient() {
        return status == 429 || status == 503;
    }

    /**
     * Returns the body of a success; empty for a refusal with one of these codes.
     *
     * @throws IllegalStateException for any other response
     */
    public Optional<JsonNode> unless(String... codes) {
        if (status == 200) {
            return Optional.of(json);
        }
        if (List.of(codes).contains(json.path("code").asText())
                && json.path("effect").asText().equals("none")) {
            return Optional.empty();
        }
        throw new IllegalStateException("unexpected " + this);
    }

    /** Returns the body, and throws {@link IllegalStateException} unless the request has succeeded. */
    public JsonNode ok() {
        return unless().orElseThrow();
    }
}
