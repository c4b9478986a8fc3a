// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.examples;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.contract.SharedCluster;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the programs of the module {@code examples}, and compares their code and their output with their pages. */
class ExamplesTest {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();
    private static final Path SOURCES = ROOT.resolve("examples/src/main/java/io/holdfast/examples");

    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    static List<String> recipes() throws IOException {
        try (Stream<Path> files = Files.list(SOURCES)) {
            return files.map(file -> file.getFileName().toString().replace(".java", ""))
                    .filter(name -> !name.equals("package-info") && !name.equals("Tickets"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("recipes")
    @Tag("slow")
    void recipe_showsTheCodeAndTheOutputOfItsProgram(String name) throws Exception {
        String file = name.replaceAll("(?<=.)([A-Z])", "-$1").toLowerCase(Locale.ROOT) + ".md";
        String page = Files.readString(ROOT.resolve("docs/recipes/" + file));

        assertThat(ROOT.resolve("README.md")).content(UTF_8).contains("(docs/recipes/" + file + ")");
        assertThat(page).contains("examples/run " + name + "\n");
        assertThat(source(name)).containsSubsequence(blocks(page, "java"));
        assertThat(run(name, shared.cluster().connectString())).containsSubsequence(blocks(page, "text"));
    }

    @Test
    void tutorial_showsTheWholeProgram_whichSellsEachSeat() throws Exception {
        String page = Files.readString(ROOT.resolve("docs/tutorial.md"));
        List<String> source = source("Tickets");
        String seller = "process " + ProcessHandle.current().pid();

        assertThat(blocks(page, "java")).isEqualTo(source.subList(3, source.size())); // without licence and package
        assertThat(run("Tickets", shared.cluster().connectString(), "2"))
                .containsSubsequence("seat 1 sold by " + seller, "seat 2 sold by " + seller, "sold out");
        assertThat(shared.client().dict("tickets/sold", String.class, String.class))
                .containsOnlyKeys("seat 1", "seat 2");
    }

    private static List<String> source(String name) throws IOException {
        return Files.readString(SOURCES.resolve(name + ".java"))
                .lines()
                .map(String::strip)
                .toList();
    }

    /** Returns the lines of all code blocks in a language, without their indentation. */
    private static List<String> blocks(String page, String language) {
        List<String> lines = Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(page)
                .results()
                .flatMap(block -> block.group(1).lines())
                .map(String::strip)
                .toList();
        assertThat(lines).as("block of " + language).isNotEmpty();
        return lines;
    }

    /** Returns the lines that a program prints. The log of the nodes may be among them. */
    private static List<String> run(String name, String... arguments) throws ReflectiveOperationException {
        PrintStream original = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            Class.forName("io.holdfast.examples." + name)
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) arguments);
        } finally {
            System.setOut(original);
        }
        return output.toString(UTF_8).lines().toList();
    }
}
