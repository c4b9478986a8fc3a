// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The format of {@code dump} and {@code load}. Each file in {@code dumps} has the objects below the prefix of its name.
 * A file never changes, so a new sort of line needs a new file.
 */
final class DumpFormat {
    private static final ObjectMapper JSON = new ObjectMapper();

    private DumpFormat() {}

    /** Loads each file, and returns each field of its dump with the value. */
    static Facts describe(CommandRuns commands) throws IOException {
        Facts facts = new Facts();
        for (Path file : Sources.files("tests/compatibility/dumps")) {
            String prefix = file.getFileName().toString().replace(".jsonl", "/");
            commands.output("load", file.toString());
            List<String> lines = commands.output("dump", prefix)
                    .replaceAll("~\\d+", "~id")
                    .replaceAll("PT2H|PT1H5[\\d.MS]+", "about PT2H")
                    .lines()
                    .toList();
            for (int i = 0; i < lines.size(); i++) {
                describe("dump %s, line %02d, $".formatted(prefix, i + 1), JSON.readTree(lines.get(i)), facts);
            }
        }
        return facts;
    }

    private static void describe(String path, JsonNode value, Facts facts) {
        if (value.isObject() && !path.endsWith(".value") && !path.endsWith(".key")) {
            facts.add(path, "is object");
            value.properties().forEach(field -> describe(path + "." + field.getKey(), field.getValue(), facts));
        } else {
            facts.add(path, "is " + value);
        }
    }
}
