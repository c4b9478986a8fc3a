// SPDX-License-Identifier: Apache-2.0
package io.holdfast.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Documents have links that work, name code that exists, and have lines of at most 120 columns, like Java sources. */
class DocumentsTest {
    private static final int COLUMNS = 120;
    private static final Pattern COMMENT = Pattern.compile("\\s*(/?\\*|//)");
    /** Everything except rows of tables and indented blocks, whose lines cannot be wrapped. */
    private static final Pattern PROSE = Pattern.compile("(?! {4})[^|]");

    private static final Pattern LINK = Pattern.compile("]\\(([^)#:]+)(?:#[^)]*)?\\)");
    private static final Pattern ANCHOR = Pattern.compile("]\\(((?:[^)#:]+\\.md)?)#([^)]*)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
    private static final Pattern CODE = Pattern.compile("`([A-Z][a-z]\\w*(?:\\.\\w+)*)(?:\\([^)]*\\))?`");
    private static final Pattern WORD = Pattern.compile("\\w+");

    @Test
    void links_leadToFiles() {
        assertThat(SourceTree.violations(".md", DocumentsTest::brokenLinks)).isEmpty();
    }

    private static List<String> brokenLinks(String path, String text) {
        Path folder = SourceTree.ROOT.resolve(path).getParent();
        return LINK.matcher(text)
                .results()
                .map(link -> link.group(1))
                .filter(link -> !Files.exists(folder.resolve(link)))
                .toList();
    }

    @Test
    void anchors_leadToHeadings() {
        Map<String, String> pages = SourceTree.read(".md");
        assertThat(SourceTree.violations(".md", (path, text) -> brokenAnchors(path, text, pages)))
                .isEmpty();
    }

    private static List<String> brokenAnchors(String path, String text, Map<String, String> pages) {
        return ANCHOR.matcher(text)
                .results()
                .filter(link -> {
                    String target = link.group(1).isEmpty()
                            ? path
                            : URI.create(path).resolve(link.group(1)).getPath();
                    return !anchors(pages.getOrDefault(target, "")).contains(link.group(2));
                })
                .map(MatchResult::group)
                .toList();
    }

    private static List<String> anchors(String page) {
        return HEADING.matcher(page)
                .results()
                .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
                .map(heading -> heading.replaceAll("[^\\w -]", "").replace(' ', '-'))
                .toList();
    }

    @Test
    void readme_hasAtMost120Lines() throws IOException {
        assertThat(Files.readAllLines(SourceTree.ROOT.resolve("README.md"))).hasSizeLessThanOrEqualTo(120);
    }

    /** A class or method that was renamed must be renamed in the documents too. */
    @Test
    void code_thatContributorsReadAbout_exists() {
        Set<String> words = new HashSet<>();
        for (String ending : List.of(".java", ".py", ".proto", ".xml", ".yaml", ".options")) {
            SourceTree.read(ending).values().forEach(text -> addWords(text, words));
        }
        assertThat(SourceTree.violations(
                        ".md", (path, text) -> isForContributors(path) ? unknown(text, words) : List.of()))
                .as("names in documents that no source contains")
                .isEmpty();
    }

    private static boolean isForContributors(String path) {
        return !path.startsWith("docs/objects/")
                && !Set.of("README.md", "docs/jdk-contracts.md", "docs/comparison.md")
                        .contains(path);
    }

    private static void addWords(String text, Set<String> words) {
        Matcher word = WORD.matcher(text);
        while (word.find()) {
            words.add(word.group());
        }
    }

    private static List<String> unknown(String text, Set<String> words) {
        return CODE.matcher(text)
                .results()
                .map(code -> code.group(1))
                .filter(code -> !Arrays.stream(code.split("\\.")).allMatch(words::contains))
                .toList();
    }

    /** The formatter wraps code, but not comments. */
    @Test
    void lines_haveAtMost120Columns() {
        assertThat(SourceTree.violations(".java", (path, text) -> longLines(text, COMMENT)))
                .isEmpty();
        assertThat(SourceTree.violations(".md", (path, text) -> longLines(text, PROSE)))
                .isEmpty();
    }

    private static List<String> longLines(String text, Pattern checked) {
        return text.lines()
                .filter(line -> line.codePointCount(0, line.length()) > COLUMNS)
                .filter(line -> checked.matcher(line).lookingAt())
                .toList();
    }
}
