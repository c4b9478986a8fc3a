// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Settings of a node's log.
 *
 * @param isJson whether each event is a JSON object instead of a line of text
 * @param levels levels by the name of a package or class
 */
public record LoggingConfig(boolean isJson, Map<String, String> levels) {
    /** Text with the levels of {@code logback-node.xml}. */
    public static final LoggingConfig DEFAULT = new LoggingConfig(false, Map.of());

    private static final List<String> LEVELS = List.of("trace", "debug", "info", "warn", "error", "off");

    public LoggingConfig {
        levels = Map.copyOf(levels);
    }

    static LoggingConfig read(Section root) {
        Section logging = root.section("logging", List.of("format", "levels"));
        List<String> loggers = logging.isGroup("levels")
                ? List.copyOf(logging.mapping("levels").entries().keySet())
                : List.of();
        Section levels = logging.section("levels", loggers);
        return new LoggingConfig(
                logging.choice("format", List.of("text", "json")).equals("json"),
                loggers.stream().collect(Collectors.toMap(logger -> logger, logger -> levels.choice(logger, LEVELS))));
    }
}
