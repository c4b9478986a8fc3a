// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares what this build offers to programs with each recording in {@code releases}. Writes the facts of this build
 * to {@code target/facts}. With {@code -Drecord=VERSION}, it also records them as a release.
 */
class CompatibilityTest {
    private static final Recordings RELEASES = new Recordings(Path.of("releases"));

    @TempDir
    Path folder;

    private final Map<String, Facts> described = new LinkedHashMap<>();
    private Scenario scenario;

    @TestFactory
    Stream<DynamicTest> build_offersAllThatTheReleasesOffered() {
        Map<String, Callable<Facts>> parts = new LinkedHashMap<>();
        parts.put("java", JavaApi::describe);
        parts.put("protocol", Protocol::describe);
        parts.put("commands", Commands::describe);
        parts.put("configuration", () -> ConfigKeys.describe(folder));
        parts.put("limits", FixedLimits::describe);
        parts.put("chart", ChartValues::describe);
        parts.put("spring", SpringProperties::describe);
        parts.put("command-output", () -> {
            scenario = Scenario.run(folder);
            return scenario.commandOutput();
        });
        parts.put("http", () -> scenario().routes());
        parts.put("metrics", () -> scenario().metrics());
        parts.put("audit-log", () -> scenario().auditLog());
        parts.put("dump", () -> scenario().dumpFormat());
        return Stream.concat(
                parts.entrySet().stream()
                        .map(part -> dynamicTest(
                                part.getKey(),
                                () -> check(part.getKey(), part.getValue().call()))),
                Stream.of(dynamicTest("recordings", () -> recordings(List.copyOf(parts.keySet())))));
    }

    private Scenario scenario() {
        assumeTrue(scenario != null, "the scenario has failed; command-output has the reason");
        return scenario;
    }

    private void check(String part, Facts facts) throws IOException {
        Files.write(Files.createDirectories(Path.of("target", "facts")).resolve(part + ".txt"), facts.lines());
        assertThat(facts.lines()).as("facts of %s", part).isNotEmpty();
        described.put(part, facts);
        List<String> breaks = RELEASES.breaks(part, facts);
        if (!breaks.isEmpty()) {
            throw new AssertionError("This build breaks programs. Restore these, and add new things beside them"
                    + " (docs/compatibility.md):\n  " + String.join("\n  ", breaks));
        }
    }

    private void recordings(List<String> parts) throws IOException {
        String release = System.getProperty("record");
        if (release != null) {
            assertThat(described).as("parts that can be recorded").containsOnlyKeys(parts);
            RELEASES.add(release, described);
        }
        assertThat(RELEASES.files().stream()
                        .map(file -> file.getFileName().toString().replace(".txt", "")))
                .as("parts that have a recording")
                .hasSameElementsAs(parts);
    }
}
