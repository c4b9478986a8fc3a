// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.inspect.ObjectKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that each kind of object has a page in {@code docs/objects}, whose example runs in a contract test. */
class DocsTest {
    private static final Path MODULE = Path.of("").toAbsolutePath();
    private static final Path ROOT = MODULE.getParent().getParent();

    static Stream<String> kinds() {
        return Stream.of(ObjectKind.values())
                .filter(kind -> kind != ObjectKind.UNKNOWN)
                .map(kind -> kind.name().toLowerCase(Locale.ROOT));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void readme_linksToThePage(String kind) {
        assertThat(ROOT.resolve("README.md"))
                .content(StandardCharsets.UTF_8)
                .withFailMessage("README.md has no link to docs/objects/%s.md", kind)
                .contains("(docs/objects/" + kind + ".md)");
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void changelog_namesTheKind(String kind) throws IOException {
        assertThat(Files.readString(ROOT.resolve("CHANGELOG.md")))
                .withFailMessage("CHANGELOG.md does not name the kind %s", kind)
                .containsPattern("(?i)\\b" + kind.replace("_", ".?") + "\\b");
    }

    @ParameterizedTest
    @MethodSource("kinds")
    @ValueSource(strings = "transaction")
    void example_isTheOneThatRuns(String kind) throws IOException {
        Path page = ROOT.resolve("docs/objects/" + kind + ".md");
        String shown = between(Files.readAllLines(page), "```java", "```");
        String runs = between(linesOfAllTests(), "// example: " + kind, "// end");
        assertThat(shown).isEqualTo(runs);
    }

    private static List<String> linesOfAllTests() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.walk(MODULE.resolve("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        return lines;
    }

    /** Returns the lines between two marks, without their common indentation. */
    private static String between(List<String> lines, String begin, String end) {
        List<String> stripped = lines.stream().map(String::strip).toList();
        int first = stripped.indexOf(begin) + 1;
        assertThat(first).as(begin).isPositive();
        int last = first + stripped.subList(first, stripped.size()).indexOf(end);
        return String.join("\n", lines.subList(first, last)).stripIndent();
    }
}
