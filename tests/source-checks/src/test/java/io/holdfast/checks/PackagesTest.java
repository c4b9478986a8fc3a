// SPDX-License-Identifier: Apache-2.0
package io.holdfast.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The packages of all modules have no cycles, and {@code ARCHITECTURE.md} shows their layers. */
class PackagesTest {
    private static final Path DOCUMENT = SourceTree.ROOT.resolve("ARCHITECTURE.md");
    private static final String BEGIN = "<!-- layers, checked by PackagesTest -->\n```text\n";
    private static final String END = "\n```\n";

    /** The modules that have several packages, from top to bottom. */
    private static final List<String> SHOWN = List.of("client", "server", "statemachine");

    static Set<String> modules() {
        return SourceTree.read(".java").keySet().stream()
                .filter(path -> path.contains("/src/main/java/"))
                .map(path -> path.substring(0, path.indexOf("/src/main/java/")))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @ParameterizedTest
    @MethodSource("modules")
    void packages_haveNoCycles(String module) {
        assertThat(PackageLayers.of(module).cycles())
                .as("packages that import each other")
                .isEmpty();
    }

    @Test
    void gateway_hasNoCycleOfMoreThanFiveClasses() {
        PackageLayers classes =
                PackageLayers.ofClasses(SourceTree.read(".java"), "server/src/main/java/io/holdfast/server/gateway/");
        assertThat(classes.lines()).as("layers of classes").hasSizeGreaterThan(1);
        assertThat(classes.cycles())
                .as("classes that use each other")
                .allSatisfy(cycle -> assertThat(cycle).hasSizeLessThanOrEqualTo(5));
    }

    @Test
    void cycleOfClasses_isFoundInCode_andNotInCommentsOrStrings() {
        Map<String, String> sources = Map.of(
                "x/A.java",
                "String s = \"//\"; B b; C c;",
                "x/y/B.java",
                "A.Inner a;",
                "x/C.java",
                "/** A */ f(\"A\"); // A");
        assertThat(PackageLayers.ofClasses(sources, "x/").cycles()).containsExactly(Set.of("A", "B"));
    }

    /** Run with {@code -DwriteLayers=true} to write the present layers into the document. */
    @Test
    void architecture_showsTheLayers() throws IOException {
        String document = Files.readString(DOCUMENT);
        int begin = document.indexOf(BEGIN) + BEGIN.length();
        assertThat(begin).as(BEGIN).isGreaterThanOrEqualTo(BEGIN.length());
        int end = document.indexOf(END, begin);
        String layers = SHOWN.stream().map(PackagesTest::picture).collect(Collectors.joining("\n\n"));
        if (Boolean.getBoolean("writeLayers")) {
            Files.writeString(DOCUMENT, document.substring(0, begin) + layers + document.substring(end));
            return;
        }
        assertThat(document.substring(begin, end))
                .as("layers in ARCHITECTURE.md; write them with: mvn -pl tests/source-checks -Dtest=PackagesTest"
                        + " -DwriteLayers=true verify")
                .isEqualTo(layers);
    }

    private static String picture(String module) {
        return module + "\n"
                + PackageLayers.of(module).withKindsAsOne().lines().stream()
                        .map(line -> "    " + line)
                        .collect(Collectors.joining("\n"));
    }
}
