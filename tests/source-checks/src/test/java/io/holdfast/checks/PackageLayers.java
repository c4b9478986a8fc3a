// SPDX-License-Identifier: Apache-2.0
package io.holdfast.checks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The packages of one module in layers: a package imports only from packages of lower layers.
 *
 * <p>Packages that import each other, directly or through others, form a cycle and are in one group.
 */
final class PackageLayers {
    private static final Pattern PACKAGE = Pattern.compile("^package ([\\w.]+);", Pattern.MULTILINE);
    private static final Pattern IMPORT =
            Pattern.compile("^import (?:static )?(io\\.holdfast(?:\\.[a-z]\\w*)+)\\.[A-Z]", Pattern.MULTILINE);
    private static final Pattern DEPRECATED_TYPE = Pattern.compile("^@Deprecated$", Pattern.MULTILINE);

    private static final Pattern COMMENT_OR_STRING =
            Pattern.compile("/\\*.*?\\*/|//[^\n]*|\"(?:[^\"\\\\]|\\\\.)*+\"", Pattern.DOTALL);

    /** Names of the kinds of the protocol, as the last part of a package. */
    private static final String KINDS = Pattern.compile("KIND_(\\w+) =")
            .matcher(SourceTree.read(".proto").get("protocol/src/main/proto/holdfast/v1/object.proto"))
            .results()
            .map(kind -> kind.group(1).replace("_", "").toLowerCase(Locale.ROOT))
            .collect(Collectors.joining("|", "\\.(", ")$"));

    private final Map<String, Set<String>> imports = new TreeMap<>();

    private PackageLayers() {}

    /**
     * Returns the packages of the main sources of a module, without generated ones. Deprecated types
     * do not count, because they stay in the packages of an earlier release.
     */
    static PackageLayers of(String module) {
        PackageLayers layers = new PackageLayers();
        SourceTree.read(".java").forEach((path, source) -> {
            if (path.startsWith(module + "/src/main/java/")
                    && !DEPRECATED_TYPE.matcher(source).find()) {
                layers.add(source);
            }
        });
        layers.imports.values().forEach(used -> used.retainAll(layers.imports.keySet()));
        return layers;
    }

    /** Returns the same graph for the classes below a folder. A class uses each class that its code names. */
    static PackageLayers ofClasses(Map<String, String> sources, String folder) {
        PackageLayers layers = new PackageLayers();
        sources.forEach((path, source) -> {
            if (path.startsWith(folder)) {
                String code = COMMENT_OR_STRING.matcher(source).replaceAll(" ");
                layers.imports.put(path.replaceAll(".*/|\\.java$", ""), new TreeSet<>(List.of(code.split("\\W+"))));
            }
        });
        layers.imports.values().forEach(used -> used.retainAll(layers.imports.keySet()));
        return layers;
    }

    private void add(String source) {
        Matcher named = PACKAGE.matcher(source);
        if (named.find()) {
            Set<String> used = imports.computeIfAbsent(named.group(1), name -> new TreeSet<>());
            IMPORT.matcher(source).results().map(found -> found.group(1)).forEach(used::add);
            used.remove(named.group(1));
        }
    }

    /** Returns these layers with one package {@code <kind>} in place of the packages of all kinds. */
    PackageLayers withKindsAsOne() {
        PackageLayers merged = new PackageLayers();
        imports.forEach((name, used) -> {
            Set<String> all =
                    merged.imports.computeIfAbsent(name.replaceFirst(KINDS, ".<kind>"), any -> new TreeSet<>());
            used.forEach(other -> all.add(other.replaceFirst(KINDS, ".<kind>")));
        });
        return merged;
    }

    /** Returns each group of packages that import each other. */
    List<Set<String>> cycles() {
        return groups().stream().filter(group -> group.size() > 1).toList();
    }

    /** Returns the layers as lines of text, the top layer first; packages of a cycle are in parentheses. */
    List<String> lines() {
        List<Set<String>> groups = groups();
        Map<Set<String>, Integer> heights = new HashMap<>();
        TreeMap<Integer, List<String>> layers = new TreeMap<>(Comparator.reverseOrder());
        for (Set<String> group : groups) {
            layers.computeIfAbsent(height(group, groups, heights), height -> new ArrayList<>())
                    .add(text(group));
        }
        return layers.values().stream().map(layer -> String.join(" · ", layer)).toList();
    }

    private List<Set<String>> groups() {
        Map<String, Set<String>> reached = new TreeMap<>();
        imports.keySet().forEach(name -> reached.put(name, reachedFrom(name)));
        return reached.keySet().stream()
                .map(name -> reached.keySet().stream()
                        .filter(other -> other.equals(name)
                                || (reached.get(name).contains(other)
                                        && reached.get(other).contains(name)))
                        .collect(Collectors.<String, Set<String>>toCollection(TreeSet::new)))
                .distinct()
                .toList();
    }

    private Set<String> reachedFrom(String start) {
        Set<String> reached = new TreeSet<>();
        List<String> open = new ArrayList<>(List.of(start));
        while (!open.isEmpty()) {
            for (String used : imports.get(open.remove(open.size() - 1))) {
                if (reached.add(used)) {
                    open.add(used);
                }
            }
        }
        return reached;
    }

    /** Returns the length of the longest chain of imports below a group. */
    private int height(Set<String> group, List<Set<String>> groups, Map<Set<String>, Integer> heights) {
        Integer known = heights.get(group);
        if (known != null) {
            return known;
        }
        int height = 0;
        for (Set<String> other : groups) {
            boolean isUsed = !other.equals(group)
                    && group.stream()
                            .anyMatch(name -> imports.get(name).stream().anyMatch(other::contains));
            height = isUsed ? Math.max(height, 1 + height(other, groups, heights)) : height;
        }
        heights.put(group, height);
        return height;
    }

    private static String text(Set<String> group) {
        String names = group.stream().map(PackageLayers::shortName).collect(Collectors.joining(" · "));
        return group.size() == 1 ? names : "(" + names + ")";
    }

    /** Returns the name without {@code io.holdfast.} and the module's package, unless it is that package. */
    private static String shortName(String name) {
        String[] parts = name.split("\\.", 4);
        return parts[parts.length - 1];
    }
}
