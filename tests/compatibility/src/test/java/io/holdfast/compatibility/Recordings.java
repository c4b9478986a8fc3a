// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A folder with one folder for each release, which has one file of facts for each part of the product. */
record Recordings(Path folder) {
    List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        }
    }

    /** Returns the breaks of one part against all releases. */
    List<String> breaks(String part, Facts now) throws IOException {
        List<String> breaks = new ArrayList<>();
        for (Path file : files()) {
            if (file.endsWith(part + ".txt")) {
                Path release = file.getParent().getFileName();
                Facts.parse(Files.readAllLines(file))
                        .breaksIn(now)
                        .forEach(each -> breaks.add(each + " (release " + release + ")"));
            }
        }
        return breaks;
    }

    /** Records a new release, unless it breaks an earlier one. */
    void add(String release, Map<String, Facts> parts) throws IOException {
        if (!release.matches("\\w[\\w.-]*")) {
            throw new IllegalArgumentException("'" + release + "' is not a name for a release; write its version");
        }
        if (Files.exists(folder.resolve(release))) {
            throw new IllegalArgumentException(
                    "The release " + release + " is recorded, and a recording never changes");
        }
        for (Map.Entry<String, Facts> part : parts.entrySet()) {
            List<String> breaks = breaks(part.getKey(), part.getValue());
            if (!breaks.isEmpty()) {
                throw new IllegalStateException("Nothing was recorded, because of these breaks: " + breaks);
            }
        }
        Path target = Files.createDirectories(folder.resolve(release));
        for (Map.Entry<String, Facts> part : parts.entrySet()) {
            Files.writeString(
                    target.resolve(part.getKey() + ".txt"),
                    String.join("\n", part.getValue().lines()) + "\n");
        }
    }
}
