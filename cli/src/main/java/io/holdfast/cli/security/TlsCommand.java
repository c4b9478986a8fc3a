// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.security;

import io.holdfast.cli.common.CommandGroup;
import io.holdfast.cli.common.ConfigOption;
import io.holdfast.cli.common.Subcommand;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.tls.TrialCertificates;
import io.holdfast.statemachine.access.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates certificates. */
@Command(name = "tls", description = "Creates certificates for a trial.", subcommands = TlsCommand.Init.class)
public final class TlsCommand extends CommandGroup {
    @Command(
            name = "init",
            description = {
                "Creates two CAs, and certificates for all nodes, for root and for further clients, valid for a year.",
                "Prints the lines to append to the configuration: holdfast tls init >> conf/holdfast.yaml"
            })
    static final class Init extends Subcommand {
        @Mixin
        private ConfigOption option = new ConfigOption();

        @Option(
                names = "--folder",
                paramLabel = "FOLDER",
                description = "A new or empty folder. Default: tls beside the configuration.")
        private @Nullable Path folder;

        @Option(
                names = "--client",
                split = ",",
                paramLabel = "NAME",
                description = "Also creates a client certificate with CN=NAME.")
        private List<String> clients = new ArrayList<>();

        @Override
        public Integer call() throws IOException {
            ClusterConfig config = option.read();
            Path target = (folder != null ? folder : config.file().resolveSibling("tls"))
                    .toAbsolutePath()
                    .normalize();
            requireEmpty(target);
            List<String> names = Stream.concat(Stream.of(Policy.ROOT), clients.stream())
                    .distinct()
                    .toList();
            for (String name : names) {
                if (!name.matches("[A-Za-z0-9][A-Za-z0-9_.@-]{0,63}")) {
                    throw usage(
                            "'" + name + "' is not a name for a client; use letters, digits, '_', '.', '@' and '-'");
                }
            }
            TrialCertificates certificates = new TrialCertificates(target);
            Instant now = Instant.now();
            certificates.create(config.members(), names, now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(365)));
            warn("the certificates are in " + target
                    + "; nodes do not need ca.key and raft-ca.key, so keep those elsewhere");
            return print(
                    "\n" + certificates.yaml().stripTrailing(),
                    Map.of("folder", target, "clients", names, "configuration", certificates.yaml()));
        }

        private void requireEmpty(Path target) throws IOException {
            try (Stream<Path> files = Files.exists(target) ? Files.list(target) : Stream.of()) {
                if (files.findAny().isPresent()) {
                    throw usage(target + " is not empty, and no key is overwritten; use another --folder");
                }
            }
        }
    }
}
