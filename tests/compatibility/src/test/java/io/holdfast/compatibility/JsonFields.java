// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Locale;

/** The fields of a JSON document with their types, by paths such as {@code $.members[].node}. */
final class JsonFields {
    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonFields() {}

    /** Adds the fields of each line, and returns the last line. */
    static JsonNode describe(String source, String lines, Facts facts) throws IOException {
        JsonNode last = JSON.missingNode();
        for (String line : lines.lines().toList()) {
            last = JSON.readTree(line);
            describe(source + ", JSON $", last, facts);
        }
        return last;
    }

    private static void describe(String path, JsonNode value, Facts facts) {
        facts.add(path, "is " + value.getNodeType().name().toLowerCase(Locale.ROOT));
        if (value.isArray()) {
            value.forEach(element -> describe(path + "[]", element, facts));
        }
        value.properties().forEach(field -> describe(path + "." + field.getKey(), field.getValue(), facts));
    }
}
