// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.cli.common.CommandGroup;
import io.holdfast.cli.common.ConfigOption;
import io.holdfast.cli.common.Subcommand;
import io.holdfast.cli.common.TextTable;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.tls.TlsContext;
import io.holdfast.tls.TlsSettings;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Checks a configuration. */
@Command(name = "config", description = "Checks the configuration.", subcommands = ConfigCommand.Check.class)
public final class ConfigCommand extends CommandGroup {
    @Command(
            name = "check",
            description = "Prints the effective configuration, or ends with 2 and its first error. Starts nothing.")
    static final class Check extends Subcommand {
        @Mixin
        private ConfigOption option = new ConfigOption();

        @Option(
                names = {"-n", "--node"},
                paramLabel = "NAME",
                description = "Also reads the TLS files of this node, and checks that it may listen on its addresses.")
        private @Nullable String node;

        @Override
        public Integer call() {
            ConfigReader.Checked checked =
                    ConfigReader.check(option.file(), System.getenv(), Optional.ofNullable(node));
            checked.config().warnings().forEach(this::warn);
            Optional.ofNullable(node)
                    .ifPresent(name -> checked.config()
                            .security()
                            .tls()
                            .forEach((port, tls) -> checkTls("tls." + port, tls.settings(name))));
            TextTable table = new TextTable("KEY", "VALUE");
            checked.settings().forEach((key, value) -> table.row(key, value));
            return print(table, checked.settings());
        }

        private void checkTls(String key, TlsSettings settings) {
            try {
                new TlsContext(settings).flaws().forEach(flaw -> warn(key + ": " + flaw));
            } catch (IllegalArgumentException e) {
                throw new ConfigException(key + ": " + e.getMessage(), e);
            }
        }
    }
}
