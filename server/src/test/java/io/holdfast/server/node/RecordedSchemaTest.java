// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.server.fixture.RecordedRelease;
import io.holdfast.server.fixture.StoredSchema;
import io.holdfast.server.fixture.StoredSchema.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each table, field and enum value that a node stores must name the cluster version whose recording first knows it. */
class RecordedSchemaTest {
    /** Last version that has added something without a {@code since}. */
    private static final int UNMARKED = ClusterVersions.ACCESS_CONTROL;

    /** Names that the recording of each version knows. */
    private static final Map<Integer, Set<String>> RECORDED = new HashMap<>();

    @BeforeAll
    static void readRecordings(@TempDir Path folder) throws IOException {
        for (int version = ClusterVersions.FIRST; version <= ClusterVersions.LATEST; version++) {
            String name = RecordedRelease.name(version);
            RecordedRelease release = RecordedRelease.unpack(name, folder.resolve(name));
            assertThat(release.expected().getProperty("version")).as(name).isEqualTo(Integer.toString(version));
            assertThat(release.expected().getProperty("commit")).as(name).matches("[0-9a-f]{7,}");
            RECORDED.put(version, release.schema());
        }
    }

    @Test
    void storedElements_nameTheVersionThatAddedThem() {
        List<String> problems = StoredSchema.elements().stream()
                .map(RecordedSchemaTest::problem)
                .filter(problem -> !problem.isEmpty())
                .toList();

        assertThat(problems)
                .withFailMessage(
                        "%s%nSee \"Add a cluster version\" in docs/adding-an-object.md.", String.join("\n", problems))
                .isEmpty();
    }

    @Test
    void recordedElements_stillExist() {
        Set<String> current = StoredSchema.names();

        RECORDED.forEach((version, names) -> assertThat(names.stream().filter(name -> !current.contains(name)))
                .as("Version %d stores these. Restore them with their names and numbers.", version)
                .isEmpty());
    }

    @Test
    void wrongDeclarations_areReported() {
        assertThat(problem(new Element("table NEW", 1, 1))).contains("table NEW", "has no since");
        assertThat(problem(new Element("table NEW", 1, UNMARKED))).contains("has no since");
        assertThat(problem(new Element("table NEW", UNMARKED, 1))).contains("does not know it");
        assertThat(problem(new Element("table META", UNMARKED, 1))).contains("knows it already");
        assertThat(problem(new Element("table NEW", ClusterVersions.LATEST + 1, 1)))
                .contains("ClusterVersions.LATEST");
    }

    /** Returns what is wrong with the declaration of an element; an empty string if nothing is. */
    private static String problem(Element element) {
        String name = "The " + element.name();
        // A field of an answer may be older than the transactions that store answers.
        int since = element.since() == ClusterVersions.FIRST
                ? element.since()
                : Math.max(element.since(), element.enclosingSince());
        if (since == ClusterVersions.FIRST) {
            int version = Math.max(UNMARKED, element.enclosingSince());
            return version > ClusterVersions.LATEST || RECORDED.get(version).contains(element.name())
                    ? ""
                    : name + " has no since, and the recording of version " + version + " does not know it. Add a"
                            + " cluster version, name it as since (value_since for an enum value), and record it.";
        }
        name += " has since = " + since;
        if (since > ClusterVersions.LATEST) {
            return name + ". Raise ClusterVersions.LATEST to that version, and record it.";
        }
        if (!RECORDED.get(since).contains(element.name())) {
            return name + ", but the recording of that version does not know it. If that version is released, add a new"
                    + " one. Otherwise, record it again.";
        }
        return RECORDED.get(since - 1).contains(element.name())
                ? name + ", but version " + (since - 1) + " knows it already. Restore its earlier since."
                : "";
    }
}
