// SPDX-License-Identifier: Apache-2.0
package io.holdfast.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The tables of client options, exceptions, metrics, limits and cluster versions agree with the sources. */
class ReferenceTest {
    private static final Map<String, String> JAVA = SourceTree.read(".java");
    private static final Map<String, String> PAGES = SourceTree.read(".md");
    private static final String CLIENT = "client/src/main/java/io/holdfast/client/";
    private static final String SERVER = "server/src/main/java/io/holdfast/server/";

    @Test
    void options_areTheMethodsOfTheBuilder() {
        List<String> methods =
                find("public HoldfastClientBuilder (\\w+)\\(", sources(CLIENT + "HoldfastClientBuilder"));

        assertThat(rows(section("docs/client.md", "Options")).keySet()).hasSameElementsAs(methods);
    }

    @Test
    void options_haveTheDefaultsOfTheBuilder() {
        Map<String, String> options = rows(section("docs/client.md", "Options"));
        String field = "private (?:int|Duration) (\\w+) = (?:Duration.ofSeconds\\()?([\\d_]+)";

        assertThat(matches(field, sources(CLIENT + "HoldfastClientBuilder")))
                .isNotEmpty()
                .allSatisfy(option -> assertThat(amount(options.get(option.group(1))))
                        .as(option.group(1))
                        .isEqualTo(amount(option.group(2))));
    }

    @Test
    void exceptions_areThoseOfTheClientAndOfItsRefusals() {
        List<String> own = find("public final class (\\w+Exception)", sources(CLIENT + "errors/"));
        List<String> all = new ArrayList<>(own);
        all.addAll(find("new (\\w+Exception)\\(", sources(CLIENT + "internal/session/Refusals.")));
        all.removeAll(find("class (\\w+Exception)", sources(CLIENT + "internal/")));

        assertThat(rows(PAGES.get("docs/exceptions.md")).keySet()).hasSameElementsAs(all);
    }

    /** Micrometer appends the unit of a timer and the suffix of a counter, so the comparison ignores both. */
    @Test
    void metrics_areThoseThatANodeRegisters() {
        String server = sources(SERVER);
        List<String> registered = new ArrayList<>(find("\"holdfast\\.([a-z.]*[a-z])\"", server));
        registered.remove("yaml"); // the name of a file
        registered.addAll(find("\\b(?:gauge|flag|add)\\(\\s*\"([a-z.]+)\",", sources(SERVER + "health/")));
        find("sessionCounter\\(registry, \"(\\w+)\"", server).forEach(event -> registered.add("sessions." + event));

        assertThat(stems(rows(section("docs/operations/monitor.md", "Metrics")).keySet()))
                .hasSameElementsAs(stems(registered));
    }

    private static List<String> stems(Iterable<String> metrics) {
        List<String> stems = new ArrayList<>();
        metrics.forEach(name -> stems.add(name.replace('.', '_').replaceFirst("_(total|seconds)$", "")));
        return stems;
    }

    /** A refusal names a constant of {@code Limits} in lower case, with hyphens. */
    @Test
    void fixedLimits_thatRefusalsName_haveTheirValues() {
        Map<String, String> limits = rows(section("docs/sizing.md", "Limits") + PAGES.get("docs/limits.md"));
        String nodes = sources(SERVER) + sources("statemachine/src/main/");
        String constant = "(?:int|long) (\\w+) = ([\\d_]+)L?(?: << (\\d+))?;";
        Map<String, Long> named = new LinkedHashMap<>();
        for (MatchResult limit : matches(constant, sources("protocol/src/main/java/io/holdfast/protocol/Limits."))) {
            int shift = limit.group(3) == null ? 0 : Integer.parseInt(limit.group(3));
            named.put(limit.group(1).toLowerCase(Locale.ROOT).replace('_', '-'), amount(limit.group(2)) << shift);
        }
        named.keySet().removeIf(name -> !nodes.contains('"' + name + '"') || limits.containsKey("limits." + name));

        assertThat(named).isNotEmpty();
        assertThat(limits).containsKeys(named.keySet().toArray(String[]::new));
        named.forEach(
                (name, value) -> assertThat(amount(limits.get(name))).as(name).isEqualTo(value));
    }

    @Test
    void configurableLimits_haveTheDefaultsOfTheConfiguration() {
        Map<String, String> limits = rows(section("docs/sizing.md", "Limits") + PAGES.get("docs/limits.md"));
        limits.putAll(rows(section("docs/operations/security.md", "Limits against abuse")));
        String yaml = SourceTree.read(".yaml").get("conf/holdfast.yaml");
        Map<String, Long> defaults = new LinkedHashMap<>();
        for (MatchResult block : matches("(?m)^(limits|disk):\\n((?:  .*\\n)+)", yaml)) {
            matches("(?m)^  #([a-z-]+): (\\w+)", block.group(2))
                    .forEach(key -> defaults.put(block.group(1) + "." + key.group(1), amount(key.group(2))));
        }

        assertThat(limits.keySet()).filteredOn(name -> name.contains(".")).hasSameElementsAs(defaults.keySet());
        defaults.forEach(
                (name, value) -> assertThat(amount(limits.get(name))).as(name).isEqualTo(value));
    }

    @Test
    void limitsOfCalls_areListed() {
        String pool = "new LimitedCalls\\([^;]*?\"[a-z -]+\",\\s*\"([a-z.-]+)\",";

        assertThat(find(pool, sources(SERVER)))
                .isNotEmpty()
                .isSubsetOf(rows(section("docs/sizing.md", "Limits")).keySet());
    }

    @Test
    void clusterVersions_haveARowEach() {
        String constants = sources("protocol/src/main/java/io/holdfast/protocol/ClusterVersions.");

        assertThat(find("(?m)^\\| (\\d+) \\|", section("docs/operations/upgrade.md", "The cluster version")))
                .as("versions in the table of docs/operations/upgrade.md")
                .hasSameElementsAs(find("int \\w+ = (\\d+);", constants));
    }

    /** Returns the joined Java sources whose paths begin with the prefix. */
    private static String sources(String prefix) {
        return JAVA.entrySet().stream()
                .filter(file -> file.getKey().startsWith(prefix))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining());
    }

    private static String section(String page, String heading) {
        List<String> found = find("(?s)\\n## " + heading + "\\n(.*?)(?:\\n## |$)", PAGES.get(page));
        assertThat(found).as("section %s of %s", heading, page).hasSize(1);
        return found.get(0);
    }

    /** Returns the second cell of each row of a table, by each name that the first cell has as code. */
    private static Map<String, String> rows(String text) {
        Map<String, String> rows = new LinkedHashMap<>();
        for (MatchResult row : matches("(?m)^\\| (.*?) \\| (.*?) \\|", text)) {
            find("`([\\w.-]+)[^`]*`", row.group(1)).forEach(name -> rows.put(name, row.group(2)));
        }
        return rows;
    }

    /** Returns the number at the start of a text such as "1,024", "65_536" or "16 MiB"; 0 for "none". */
    private static long amount(String text) {
        List<MatchResult> number = matches("^(\\d[\\d,_]*) ?(?:([KM])iB)?", text.replaceFirst("^none", "0"));
        assertThat(number).as("number in '%s'", text).hasSize(1);
        String unit = number.get(0).group(2);
        int shift = unit == null ? 0 : unit.equals("K") ? 10 : 20;
        return Long.parseLong(number.get(0).group(1).replaceAll("[,_]", "")) << shift;
    }

    private static List<String> find(String regex, String text) {
        return matches(regex, text).stream().map(match -> match.group(1)).toList();
    }

    private static List<MatchResult> matches(String regex, String text) {
        return Pattern.compile(regex).matcher(text).results().toList();
    }
}
