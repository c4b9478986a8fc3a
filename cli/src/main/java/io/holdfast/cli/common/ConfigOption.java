// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigReader;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Option that selects the configuration file. */
public final class ConfigOption {
    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description =
                    "The configuration file of the cluster, or - for standard input. Default: $$HOLDFAST_CONFIG, or conf/holdfast.yaml in the folder of Holdfast.")
    private @Nullable Path file;

    boolean isGiven() {
        return file != null;
    }

    public Path file() {
        return file != null ? file : Path.of(System.getProperty("holdfast.config", "conf/holdfast.yaml"));
    }

    public ClusterConfig read() {
        return ConfigReader.read(file());
    }
}
