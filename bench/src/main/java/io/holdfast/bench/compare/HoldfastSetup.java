// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.cli.node.NodeLaunch;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.TrialAccess;
import io.holdfast.server.tls.TrialCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Configuration of a compared cluster of Holdfast. It has the default settings, and optionally TLS. */
final class HoldfastSetup {
    /** Folder of the certificates, below that of the cluster. */
    static final String CERTIFICATES = "tls";

    private HoldfastSetup() {}

    /** Returns the command of a node. */
    static ProcessBuilder node(Layout at, int node, boolean hasTls) throws IOException {
        Path config = config(at, hasTls);
        return new NodeLaunch(config, ConfigReader.read(config).requireMember("n" + node)).process();
    }

    /** Returns the file of the configuration. The first call writes it. */
    static Path config(Layout at, boolean hasTls) throws IOException {
        Path config = at.folder().resolve("holdfast.yaml");
        if (!Files.exists(config)) {
            Files.writeString(
                    config,
                    "cluster: bench\nnodes:\n"
                            + Layout.each(
                                    "",
                                    i -> "  n%d: {client: %s, raft: %s, http: %s, data: n%d}\n"
                                            .formatted(i, at.address(i, 0), at.address(i, 1), at.address(i, 2), i)));
            if (hasTls) {
                addTls(at, config);
            }
        }
        return config;
    }

    /** Leaves out the HTTP port, which only answers the probes of the comparison. */
    private static void addTls(Layout at, Path config) throws IOException {
        Instant now = Instant.now();
        certificates(at)
                .create(
                        ConfigReader.read(config).members(),
                        TrialAccess.CLIENTS,
                        now.minusSeconds(60),
                        now.plus(Duration.ofDays(1)));
        Files.writeString(
                config, certificates(at).yaml().replaceFirst("  http:\n(    .*\n)+", ""), StandardOpenOption.APPEND);
    }

    private static TrialCertificates certificates(Layout at) {
        return new TrialCertificates(at.folder().resolve(CERTIFICATES));
    }

    static void enableAuthentication(Layout at) {
        List<Endpoint> nodes =
                Stream.of(at.clientAddresses().split(",")).map(Endpoint::parse).toList();
        try (ClusterConnection cluster = ClusterConnection.to(nodes, TrialAccess.login(certificates(at), "root"))) {
            TrialAccess.enable(cluster);
        }
    }
}
