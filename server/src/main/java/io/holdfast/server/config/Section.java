// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * Group of keys in the configuration, with typed values.
 *
 * <p>The constructor refuses unknown keys. Otherwise, a misspelt key would be ignored, and its default would apply.
 */
final class Section {
    private final Yaml.Mapping mapping;
    private final ConfigSource source;

    private Section(Yaml.Mapping mapping, ConfigSource source) {
        this.mapping = mapping;
        this.source = source;
    }

    static Section of(Yaml.Mapping mapping, List<String> known, ConfigSource source) {
        for (Map.Entry<String, Yaml> entry : mapping.entries().entrySet()) {
            if (!known.contains(entry.getKey())) {
                throw entry.getValue().location().error("unknown key; the known keys are " + String.join(", ", known));
            }
        }
        return new Section(source.override(mapping, known), source);
    }

    /** Returns the group under {@code key}. A missing group is empty, so all its values are defaults. */
    Section section(String key, List<String> known) {
        Yaml value = mapping.entries().get(key);
        if (value == null || value instanceof Yaml.Nothing) {
            return of(
                    new Yaml.Mapping(
                            mapping.location().at(key, mapping.location().line()), Map.of()),
                    known,
                    source);
        }
        return of(mappingOf(value), known, source);
    }

    /** Returns the keys and values under {@code key}, which must exist. */
    Yaml.Mapping mapping(String key) {
        return mappingOf(required(key));
    }

    private static Yaml.Mapping mappingOf(Yaml value) {
        if (value instanceof Yaml.Mapping group) {
            return group;
        }
        throw value.location().error("must be a group of keys, but is " + value.described());
    }

    /** Returns an exception for the value of {@code key}. */
    ConfigException error(String key, String what) {
        Yaml value = mapping.entries().get(key);
        SourceLocation location =
                value == null ? mapping.location().at(key, mapping.location().line()) : value.location();
        return location.error(what);
    }

    String text(String key) {
        return noted(key, parsed(key, source.variables::expand));
    }

    /** Records the effective value of a key, and returns it. */
    private <T> T noted(String key, T value) {
        source.settings.put(mapping.location().at(key, 0).key(), String.valueOf(value));
        return value;
    }

    private <T> T parsed(String key, Function<String, T> parser) {
        try {
            return parser.apply(scalar(required(key)));
        } catch (IllegalArgumentException e) {
            throw error(key, String.valueOf(e.getMessage()));
        }
    }

    /** Returns a path that all nodes share, so {@code $node} stays in it. */
    Path path(String key) {
        return path(key, "$node");
    }

    /**
     * Returns a path of one node. A relative path starts at the folder of the configuration file. Otherwise, a node
     * that is started from another directory would begin with an empty data folder.
     */
    Path path(String key, String node) {
        return noted(key, parsed(key, text -> {
            // Earlier releases expanded nothing, and a node must find the data that they have written.
            if (isLiteral(text, node)) {
                source.warnings.add(String.valueOf(error(
                                key,
                                "'" + text
                                        + "' is not expanded, because it exists under this very name; stop the node, and move "
                                        + resolved(text))
                        .getMessage()));
                return resolved(text);
            }
            String path = source.variables.expandPath(text).replace("$node", node);
            if (path.isBlank()) {
                throw error(key, "is empty; write a path");
            }
            return resolved(path);
        }));
    }

    private boolean isLiteral(String text, String node) {
        String fixed = node.equals("$node") ? text.replaceFirst("[^/]*\\$node.*", "") : text;
        return fixed.matches("~.*|.*(\\$[{(A-Za-z_]|%\\w+%).*")
                && Files.exists(source.file.toAbsolutePath().resolveSibling(fixed));
    }

    private Path resolved(String path) {
        return source.file.toAbsolutePath().resolveSibling(path).normalize();
    }

    /** Returns an address. Without a host, it stands for all addresses of the machine, as in Go. */
    Endpoint endpoint(String key) {
        return noted(
                key,
                parsed(
                        key,
                        text -> Endpoint.parse(source.variables.expand(text).replaceFirst("^:(?=\\d+$)", "0.0.0.0:"))));
    }

    boolean flag(String key, boolean byDefault) {
        if (!has(key)) {
            return noted(key, byDefault);
        }
        return switch (text(key).strip().toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "1" -> noted(key, true);
            case "false", "no", "off", "0" -> noted(key, false);
            default -> throw error(key, described(key) + " is not a flag; write true or false");
        };
    }

    Duration duration(String key, String byDefault, String least, String most) {
        Duration duration = UnitParser.duration(has(key) ? text(key) : byDefault)
                .orElseThrow(() -> error(key, described(key) + " " + UnitParser.NO_DURATION));
        if (duration.compareTo(UnitParser.duration(least).orElseThrow()) < 0
                || duration.compareTo(UnitParser.duration(most).orElseThrow()) > 0) {
            throw outOfRange(key, least, most);
        }
        noted(key, UnitParser.format(duration));
        return duration;
    }

    /** Returns a size in bytes. */
    long size(String key, String byDefault, String least, String most) {
        long size = UnitParser.size(has(key) ? text(key) : byDefault)
                .orElseThrow(() -> error(key, described(key) + " " + UnitParser.NO_SIZE));
        if (size < UnitParser.size(least).orElseThrow()
                || size > UnitParser.size(most).orElseThrow()) {
            throw outOfRange(key, least, most);
        }
        noted(key, UnitParser.format(size));
        return size;
    }

    int count(String key, int byDefault, int least, int most) {
        if (!has(key)) {
            return noted(key, byDefault);
        }
        long number = UnitParser.count(text(key))
                .orElseThrow(() -> error(key, described(key) + " is not a whole number; write only digits"));
        if (number < least || number > most) {
            throw outOfRange(key, Integer.toString(least), Integer.toString(most));
        }
        return noted(key, (int) number);
    }

    private ConfigException outOfRange(String key, String least, String most) {
        return error(key, described(key) + " is out of range; use " + least + " to " + most);
    }

    private String described(String key) {
        return "'" + text(key) + "'";
    }

    /** Returns the value in lower case. It must be one of the choices; the first is the default. */
    String choice(String key, List<String> choices) {
        String value = noted(key, has(key) ? text(key).strip().toLowerCase(Locale.ROOT) : choices.get(0));
        if (!choices.contains(value)) {
            throw error(key, described(key) + " is not known; write one of " + String.join(", ", choices));
        }
        return value;
    }

    boolean isGroup(String key) {
        return mapping.entries().get(key) instanceof Yaml.Mapping;
    }

    boolean has(String key) {
        return mapping.entries().containsKey(key);
    }

    private Yaml required(String key) {
        Yaml value = mapping.entries().get(key);
        if (value == null) {
            throw mapping.location().error("the key '" + key + "' is missing");
        }
        return value;
    }

    private static String scalar(Yaml value) {
        if (value instanceof Yaml.Scalar scalar) {
            return scalar.text();
        }
        throw value.location().error("must be a single value, but is " + value.described());
    }
}
