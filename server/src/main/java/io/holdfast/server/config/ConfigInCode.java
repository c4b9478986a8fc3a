// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Configuration that a program states, in the keys and values of the file.
 *
 * @param file a file whose keys the settings replace; null if the settings are complete
 * @param settings values by the paths of their keys, such as {@code sessions.ttl}
 */
public record ConfigInCode(@Nullable Path file, Map<String, String> settings, Map<String, String> environment) {
    /** Name of a configuration file that a data folder may contain. */
    public static final String FILE_IN_FOLDER = "holdfast.yaml";

    /** Name of the settings in messages. Without a file, relative paths start at the working directory. */
    private static final Path NAME = Path.of("settings");

    private static final int MAX_DEPTH = 8;

    /**
     * Checks the configuration.
     *
     * @param node the node whose addresses are resolved and checked too
     * @throws ConfigException for the first error
     */
    public ClusterConfig read(Optional<String> node) {
        Yaml.Mapping document =
                file == null ? new Yaml.Mapping(new SourceLocation(NAME, 0, ""), Map.of()) : YamlFile.read(file);
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            document = with(document, List.of(setting.getKey().split("\\.", MAX_DEPTH)), setting.getValue());
        }
        return ConfigReader.check(document, new ConfigSource(file == null ? NAME : file, environment), node)
                .config();
    }

    private static Yaml.Mapping with(Yaml.Mapping group, List<String> path, String value) {
        String key = path.get(0);
        SourceLocation location =
                new SourceLocation(NAME, 0, group.location().at(key, 0).key());
        Map<String, Yaml> entries = new LinkedHashMap<>(group.entries());
        if (path.size() == 1) {
            entries.put(key, new Yaml.Scalar(location, value));
        } else {
            Yaml.Mapping inner =
                    entries.get(key) instanceof Yaml.Mapping known ? known : new Yaml.Mapping(location, Map.of());
            entries.put(key, with(inner, path.subList(1, path.size()), value));
        }
        return new Yaml.Mapping(group.location(), entries);
    }
}
