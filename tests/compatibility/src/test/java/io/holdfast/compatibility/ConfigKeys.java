// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.CaseFormat;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.UnitParser;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The keys of the configuration with their types, ranges and defaults. Gives the reader wrong files, because its errors
 * list the known keys and the accepted values. Durations are in milliseconds, and sizes in bytes.
 */
final class ConfigKeys {
    private static final int MOST_NODES = 32;
    private static final String WRONG = "?";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A valid file with each group that has required keys or free names. */
    private static final String VALID = """
            {"cluster": "c",
             "nodes": {
               "n1": {"client": {"listen": "[::1]:1", "advertise": "[::1]:1"},
                      "raft": {"listen": "[::1]:2", "advertise": "[::1]:2"},
                      "http": {"listen": "[::1]:3", "advertise": "[::1]:3"}, "data": "n1",
                      "routes": {"n2": {"client": "[::1]:4", "raft": "[::1]:5"}}},
               "n2": {"client": "[::1]:6", "raft": "[::1]:7", "http": "[::1]:8", "data": "n2"}},
             "tls": {"client": {"certificate": "c", "key": "k", "ca": "a"},
                     "raft": {"certificate": "c", "key": "k", "ca": "a"},
                     "http": {"certificate": "c", "key": "k"}},
             "logging": {"levels": {"io": "info"}}}
            """;

    private final Facts facts = new Facts();
    private final Path file;
    private final ObjectNode valid;
    private final Object defaults;

    private ConfigKeys(Path file) throws IOException {
        this.file = file;
        this.valid = (ObjectNode) JSON.readTree(VALID);
        this.defaults = ConfigReader.read(Files.writeString(file, VALID));
    }

    static Facts describe(Path folder) throws IOException {
        ConfigKeys keys = new ConfigKeys(folder.resolve("keys.yaml"));
        keys.describe(List.of());
        keys.facts.atLeast("key nodes, accepted number", keys.mostNodes());
        return keys.facts;
    }

    private void describe(List<String> path) throws IOException {
        List<String> children = children(path);
        if (children.isEmpty()) {
            value(path);
            return;
        }
        facts.add(subject(path), "is a group");
        for (String child : children) {
            ObjectNode without = valid.deepCopy();
            if (without.at(pointer(path)) instanceof ObjectNode group
                    && group.remove(child) != null
                    && error(without).contains("the key '" + child + "' is missing")) {
                facts.requires(subject(path), child);
            }
            describe(append(path, child));
        }
    }

    private List<String> children(List<String> path) throws IOException {
        List<String> known = listed(errorOf(append(path, WRONG), WRONG), "the known keys are ");
        JsonNode group = valid.at(pointer(path));
        return known.isEmpty() && group.isObject() ? List.of(group.fieldNames().next()) : known;
    }

    private void value(List<String> path) throws IOException {
        String error = errorOf(path, WRONG);
        List<String> choices = listed(error, "write one of ");
        choices.forEach(choice -> facts.add(subject(path), "accepts " + choice));
        if (error.contains("is not a duration")) {
            number(path, "duration", "999999999h");
        } else if (error.contains("is not a size")) {
            number(path, "size", "999999999999GiB");
        } else if (error.contains("is not a whole number")) {
            number(path, "whole number", "999999999999999999");
        } else if (error.contains("is not a flag")) {
            facts.add(subject(path), "is a flag, by default " + defaultOf(path));
        } else if (choices.isEmpty()) {
            facts.add(subject(path), "is a text");
        }
    }

    private void number(List<String> path, String type, String tooLarge) throws IOException {
        String error = errorOf(path, tooLarge);
        List<String> least = Sources.matches(error, "out of range; use (\\w+) to ");
        if (least.isEmpty()) {
            throw new AssertionError(subject(path) + " reports no range for " + tooLarge + ": '" + error + "'");
        }
        facts.add(subject(path), "is a " + type);
        facts.atMost(subject(path) + ", minimum", amount(least.get(0)));
        facts.atLeast(subject(path) + ", maximum", amount(error.substring(error.lastIndexOf(' ') + 1)));
        byDefault(path);
    }

    private void byDefault(List<String> path) {
        String key = String.join(".", path);
        if (key.matches("(raft|snapshots)\\..*")) {
            return; // tuning, which no program observes
        }
        String subject = subject(path) + ", default";
        Object value = defaultOf(path);
        long amount = value instanceof Duration duration ? duration.toMillis() : ((Number) value).longValue();
        if (key.matches("disk\\..*|.*\\.min-.*")) {
            facts.atMost(subject, amount);
        } else if (amount != 0 && key.matches("(limits|audit)\\..*|(.*\\.)?max-.*")) { // 0 is no limit
            facts.atLeast(subject, amount);
        } else {
            facts.add(subject, "is " + amount);
        }
    }

    private Object defaultOf(List<String> path) {
        String name = CaseFormat.LOWER_HYPHEN.to(CaseFormat.LOWER_CAMEL, path.get(path.size() - 1));
        List<Object> values = components(defaults, name).toList();
        if (values.size() != 1) {
            throw new AssertionError(subject(path) + " needs one component '" + name + "' below ClusterConfig, but has "
                    + values.size());
        }
        return values.get(0);
    }

    private static Stream<Object> components(Object config, String name) {
        List<Object> found = new ArrayList<>();
        for (Field field : config.getClass().getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
                Object value = Members.value(field, config);
                if (value instanceof Record) {
                    components(value, name).forEach(found::add);
                } else if (field.getName().equals(name)) {
                    found.add(value);
                }
            }
        }
        return found.stream();
    }

    private static long amount(String text) {
        int unit = List.of("KiB", "MiB", "GiB").indexOf(text.replaceAll("\\d", "")) + 1;
        return UnitParser.duration(text)
                .map(Duration::toMillis)
                .orElseGet(() -> Long.parseLong(text.replaceFirst("[KMG]iB$", "")) << (10 * unit));
    }

    private int mostNodes() throws IOException {
        ObjectNode config = valid.deepCopy();
        for (int count = 3; count <= MOST_NODES; count++) {
            String address = "[::1]:" + count;
            config.withObject("/nodes/n" + count)
                    .put("client", address + "1")
                    .put("raft", address + "2")
                    .put("http", address + "3")
                    .put("data", "n" + count);
            if (!error(config).isEmpty()) {
                return count - 1;
            }
        }
        return MOST_NODES;
    }

    /** Sets one key of the valid file. Returns the reader's error about that key, or an empty text. */
    private String errorOf(List<String> path, String value) throws IOException {
        ObjectNode config = valid.deepCopy();
        ObjectNode group = config;
        for (String key : path.subList(0, path.size() - 1)) {
            group = group.get(key) instanceof ObjectNode child ? child : group.putObject(key);
        }
        group.set(path.get(path.size() - 1), TextNode.valueOf(value));
        return String.join("", Sources.matches(error(config), ": " + Pattern.quote(String.join(".", path)) + ": (.*)"));
    }

    private String error(ObjectNode config) throws IOException {
        try {
            ConfigReader.read(Files.writeString(file, config.toPrettyString()));
            return "";
        } catch (ConfigException e) {
            return e.getMessage();
        }
    }

    private static List<String> listed(String error, String introduction) {
        return Sources.matches(error, introduction + "(.+)").stream()
                .flatMap(list -> Stream.of(list.split(", ")))
                .toList();
    }

    private static List<String> append(List<String> path, String key) {
        return Stream.concat(path.stream(), Stream.of(key)).toList();
    }

    private static String pointer(List<String> path) {
        return path.isEmpty() ? "" : "/" + String.join("/", path);
    }

    private static String subject(List<String> path) {
        return path.isEmpty() ? "configuration" : "key " + String.join(".", path);
    }
}
