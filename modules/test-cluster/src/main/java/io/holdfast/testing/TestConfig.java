// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.config.LoggingConfig;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.remote.TrialAccess;
import io.holdfast.server.tls.TrialCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates the configuration of a test cluster. It is that of a real cluster, as in {@code conf/holdfast.yaml}, so that
 * tests see the behaviour that users get. The disk may be fuller, because disks of build machines often are. The nodes
 * write no local snapshots, which only shorten a restart.
 */
final class TestConfig {
    private static final int MEBI = 1 << 20;
    private static final Duration LEAST_TTL = Duration.ofSeconds(2);

    private TestConfig() {}

    /**
     * Returns a configuration with nodes {@code n1}, {@code n2} … on free ports, and their data in folders of the same
     * names.
     */
    static ClusterConfig make(int nodes, Duration ttl, Duration grace, Path folder, boolean isSecure) {
        List<MemberConfig> members = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) {
            String name = "n" + i;
            members.add(new MemberConfig(name, port(), port(), port(), folder.resolve(name)));
        }
        Duration least = ttl.compareTo(LEAST_TTL) < 0 ? ttl : LEAST_TTL;
        Duration most = ttl.multipliedBy(30);
        return new ClusterConfig(
                folder.resolve("holdfast.yaml"),
                "test",
                members,
                false,
                new NodeConfig.Sessions(ttl, least, most, grace),
                new NodeConfig.Limits(MEBI, 4096, 64L * MEBI),
                new NodeConfig.Raft(Duration.ofMillis(500), Duration.ofSeconds(1), 4, MEBI),
                new NodeConfig.Snapshots(64L * MEBI, 50_000, Duration.ofMinutes(10), Duration.ofHours(1)),
                new NodeConfig.Disk(64L * MEBI, 16L * MEBI),
                ClusterVersions.LATEST,
                Optional.empty(),
                isSecure ? withTls(folder, members) : SecurityConfig.DEFAULT,
                LoggingConfig.DEFAULT,
                List.of());
    }

    private static Endpoint port() {
        try {
            return FreePorts.next();
        } catch (IllegalStateException e) {
            throw new TestClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the certificates of a secure cluster in that folder. */
    static TrialCertificates certificates(Path folder) {
        return new TrialCertificates(folder.resolve("tls"));
    }

    private static SecurityConfig withTls(Path folder, List<MemberConfig> members) {
        Instant now = Instant.now();
        try {
            certificates(folder)
                    .create(
                            members,
                            TrialAccess.CLIENTS,
                            now.minus(Duration.ofDays(1)),
                            now.plus(Duration.ofDays(365)));
        } catch (IOException e) {
            throw new TestClusterException("The certificates cannot be written: " + e, e);
        }
        return new SecurityConfig(
                certificates(folder).config(), SecurityConfig.Audit.DEFAULT, SecurityConfig.Quotas.NONE);
    }
}
