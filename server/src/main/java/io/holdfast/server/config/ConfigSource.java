// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** One reading of a configuration: the environment that overrides the file, and the values that have resulted. */
final class ConfigSource {
    /** Beginning of the variables for keys. Kubernetes sets others that begin with the name of a service. */
    private static final String PREFIX = "HOLDFAST_CONF_";

    final Path file;
    final MemoryBudget memory;
    final Variables variables;

    /** Effective values by the path of their keys. */
    final Map<String, String> settings = new TreeMap<>();

    final Set<String> warnings = new LinkedHashSet<>();

    private final Map<String, String> overrides = new TreeMap<>();
    private final Set<String> used = new HashSet<>();

    ConfigSource(Path file, Map<String, String> environment) {
        this.file = file;
        this.memory = MemoryBudget.of(environment);
        this.variables = new Variables(environment);
        environment.forEach((name, value) -> {
            if (name.startsWith(PREFIX) && !value.isBlank()) {
                overrides.put(name, value.strip());
            }
        });
    }

    /** Returns a group with the values that variables give to its keys, and with the groups that they need. */
    Yaml.Mapping override(Yaml.Mapping group, List<String> known) {
        Map<String, Yaml> entries = new LinkedHashMap<>(group.entries());
        overrides.forEach((name, value) -> known.stream()
                .filter(key -> (name + "_").startsWith(variable(group, key) + "_"))
                .max(Comparator.comparingInt(String::length)) // sessions-per-user is not below sessions
                .ifPresent(key -> {
                    SourceLocation location = new SourceLocation(
                            Path.of(name), 0, group.location().at(key, 0).key());
                    if (name.equals(variable(group, key))) {
                        used.add(name);
                        entries.put(
                                key,
                                value.startsWith("{")
                                        ? YamlFile.parse(location, value)
                                        : new Yaml.Scalar(location, value));
                    } else if (!(entries.get(key) instanceof Yaml.Mapping)) {
                        entries.put(key, new Yaml.Mapping(location, Map.of()));
                    }
                }));
        return new Yaml.Mapping(group.location(), entries);
    }

    private static String variable(Yaml.Mapping group, String key) {
        return PREFIX
                + group.location().at(key, 0).key().toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    }

    /** Refuses a variable that no key has read. Otherwise, a misspelt one would be ignored. */
    void requireAllUsed() {
        for (String name : overrides.keySet()) {
            if (!used.contains(name)) {
                throw new ConfigException(name + ": this variable names no key of " + file + "; correct or unset it");
            }
        }
    }
}
