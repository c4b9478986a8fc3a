// SPDX-License-Identifier: Apache-2.0
package io.holdfast.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page with the assumptions about Ratis agrees with the tests, and with the version in the build. */
class RatisPageTest {
    private static final Pattern TEST = Pattern.compile("@(?:Test|ParameterizedTest)\\b[^;]*?\\bvoid\\s+(\\w+)\\(");

    private static final List<String> TESTS = SourceTree.read(".java").entrySet().stream()
            .filter(file -> file.getKey().startsWith("server/src/test/"))
            .flatMap(file -> tests(file.getKey(), file.getValue()))
            .toList();

    private final String page = Files.readString(SourceTree.ROOT.resolve("docs/design/ratis.md"));

    RatisPageTest() throws IOException {}

    private static Stream<String> tests(String path, String text) {
        String name = path.replaceAll(".*/|\\.java$", "");
        return text.contains("@Disabled")
                ? Stream.empty()
                : TEST.matcher(text).results().map(test -> name + "." + test.group(1));
    }

    /** Returns the last cell of each row. */
    private List<String> named() {
        return page.lines()
                .filter(line -> line.startsWith("| ") && !line.startsWith("| assumption |"))
                .map(row -> row.replaceAll(".*\\| (.*) \\|$", "$1").replace("`", ""))
                .toList();
    }

    @Test
    void eachAssumption_namesATestThatExists() {
        assertThat(named())
                .isNotEmpty()
                .filteredOn(test -> !TESTS.contains(test))
                .isEmpty();
    }

    @Test
    void eachTestOfRatis_hasARow() {
        assertThat(TESTS)
                .filteredOn(test -> test.startsWith("Ratis"))
                .isNotEmpty()
                .isSubsetOf(named());
    }

    @Test
    void page_namesTheVersionOfTheBuild() throws IOException {
        String version = Files.readString(SourceTree.ROOT.resolve("pom.xml"))
                .replaceAll("(?s).*<ratis.version>(.*)</ratis.version>.*", "$1");

        assertThat(page).contains("Ratis " + version + " ");
    }
}
