// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Group of keys in the configuration, with typed values.
 *
 * <p>The constructor refuses unknown keys. Otherwise, a misspelt key would be ignored, and its default would apply.
 */
final class Section {
    private final Yaml.Mapping mapping;

    private Section(Yaml.Mapping mapping) {
        this.mapping = mapping;
    }

    static Section of(Yaml.Mapping mapping, List<String> known) {
        for (Map.Entry<String, Yaml> entry : mapping.entries().entrySet()) {
            if (!known.contains(entry.getKey())) {
                throw entry.getValue().location().error("unknown key; the known keys are " + String.join(", ", known));
            }
        }
        return new Section(mapping);
    }

    /** Returns the group under {@code key}. A missing group is empty, so all its values are defaults. */
    Section section(String key, List<String> known) {
        Yaml value = mapping.entries().get(key);
        if (value == null || value instanceof Yaml.Nothing) {
            return new Section(new Yaml.Mapping(
                    mapping.location().at(key, mapping.location().line()), Map.of()));
        }
        return of(mappingOf(value), known);
    }

    /** Returns the keys and values under {@code key}, which must exist. */
    Yaml.Mapping mapping(String key) {
        return mappingOf(required(key));
    }

    static Yaml.Mapping mappingOf(Yaml value) {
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
        return scalar(required(key));
    }

    /** Returns a path. A relative path starts at the folder of the configuration file. */
    Path path(String key) {
        if (text(key).isBlank()) {
            throw error(key, "is empty; write a path");
        }
        return mapping.location()
                .file()
                .toAbsolutePath()
                .resolveSibling(text(key))
                .normalize();
    }

    Endpoint endpoint(String key) {
        Yaml value = required(key);
        try {
            return Endpoint.parse(scalar(value));
        } catch (IllegalArgumentException e) {
            throw value.location().error(String.valueOf(e.getMessage()));
        }
    }

    boolean flag(String key, boolean byDefault) {
        Yaml value = mapping.entries().get(key);
        if (value == null) {
            return byDefault;
        }
        return switch (scalar(value).toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw value.location().error(value.described() + " is not a flag; write true or false");
        };
    }

    Duration duration(String key, String byDefault, String least, String most) {
        Yaml value = mapping.entries().get(key);
        Duration duration = UnitParser.duration(value == null ? byDefault : scalar(value))
                .orElseThrow(() -> error(
                        key,
                        described(key) + " is not a duration; write a whole number and ms, s, m or h, for example "
                                + byDefault));
        if (duration.compareTo(UnitParser.duration(least).orElseThrow()) < 0
                || duration.compareTo(UnitParser.duration(most).orElseThrow()) > 0) {
            throw outOfRange(key, least, most);
        }
        return duration;
    }

    /** Returns a size in bytes. */
    long size(String key, String byDefault, String least, String most) {
        Yaml value = mapping.entries().get(key);
        long size = UnitParser.size(value == null ? byDefault : scalar(value))
                .orElseThrow(() -> error(
                        key,
                        described(key) + " is not a size; write bytes, or a whole number and KiB, MiB or GiB, for"
                                + " example "
                                + byDefault));
        if (size < UnitParser.size(least).orElseThrow()
                || size > UnitParser.size(most).orElseThrow()) {
            throw outOfRange(key, least, most);
        }
        return size;
    }

    int count(String key, int byDefault, int least, int most) {
        Yaml value = mapping.entries().get(key);
        if (value == null) {
            return byDefault;
        }
        String text = scalar(value);
        if (!text.matches("-?\\d{1,18}")) {
            throw error(key, described(key) + " is not a whole number");
        }
        long number = Long.parseLong(text);
        if (number < least || number > most) {
            throw outOfRange(key, Integer.toString(least), Integer.toString(most));
        }
        return (int) number;
    }

    private ConfigException outOfRange(String key, String least, String most) {
        return error(key, described(key) + " is out of range; use " + least + " to " + most);
    }

    private String described(String key) {
        return required(key).described();
    }

    /** Returns the value in lower case. It must be one of the choices. */
    String choice(String key, List<String> choices) {
        String value = text(key).toLowerCase(Locale.ROOT);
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
