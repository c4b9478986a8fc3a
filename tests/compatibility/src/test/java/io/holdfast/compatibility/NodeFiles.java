// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.config.TlsConfig;
import io.holdfast.server.tls.TrialCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The configuration files of up to two nodes. Each node has the same ports in all files. */
final class NodeFiles {
    private final Path folder;
    private final List<Endpoint> ports =
            Stream.generate(FreePorts::next).limit(6).toList();

    NodeFiles(Path folder) {
        this.folder = folder;
    }

    /** Writes {@code NAME.yaml} with the first nodes. Only the Raft port has TLS, with the files in the folder tls. */
    ClusterConfig configure(String name, int nodes, String data) throws IOException {
        TlsConfig tls = new TrialCertificates(folder.resolve("tls")).config().get("raft");
        StringBuilder yaml = new StringBuilder(
                """
                cluster: compatibility
                tls: {raft: {certificate: '%s', key: '%s', ca: '%s'}}
                raft: {election-min: 2s, election-max: 3s}
                sessions: {ttl: 60s, grace: 30s}
                disk: {low: 2MiB, critical: 1MiB}
                metrics: {queues: jobs}
                nodes:
                """.formatted(tls.certificate(), tls.key(), tls.ca().orElseThrow()));
        for (int i = 0; i < nodes; i++) {
            yaml.append("  n%s: {client: %s, raft: %s, http: %s, data: %s/n%1$s}\n"
                    .formatted(i + 1, ports.get(3 * i), ports.get(3 * i + 1), ports.get(3 * i + 2), data));
        }
        return ConfigReader.read(Files.writeString(folder.resolve(name + ".yaml"), yaml));
    }
}
