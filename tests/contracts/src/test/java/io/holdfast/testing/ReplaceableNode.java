// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import static io.holdfast.testing.Administrator.PATIENCE;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.protocol.v1.BackupRequest;
import io.holdfast.protocol.v1.NewToken;
import io.holdfast.protocol.v1.UserChange;
import io.holdfast.server.backup.BackupFile;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.node.LocalNodes;
import io.holdfast.server.node.NewCluster;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.remote.ClusterConnection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** One node with authentication, which a restored or a new cluster can replace at the same address. */
final class ReplaceableNode implements AutoCloseable {
    private final Path folder;
    private final ClusterConfig config;
    private final LocalNodes nodes = new LocalNodes();
    private AdminLogin login = AdminLogin.NONE;
    private String rootToken = "";

    ReplaceableNode(Path folder) {
        this.folder = folder;
        this.config = TestConfig.make(1, Duration.ofSeconds(30), Duration.ofSeconds(3), folder, false);
    }

    private ClusterConnection admin() {
        return ClusterConnection.to(config, login);
    }

    void start() throws NodeStartException {
        boolean isNew = !Files.exists(folder.resolve("n1"));
        var node = nodes.start(config.forNode("n1"));
        LongLivedParts.until(() -> !nodes.serving().isEmpty() && node.clusterVersion() == ClusterVersions.LATEST);
        if (isNew) {
            login = AdminLogin.NONE;
            change(AccessChange.newBuilder()
                    .setAddUser(UserChange.newBuilder().setName("root").addAddCertificates("CN=root")));
            rootToken = token("root").getToken();
            change(AccessChange.newBuilder().setEnable(true));
            login = login.with("Bearer " + rootToken);
        }
    }

    AccessChanged token(String user) {
        return change(AccessChange.newBuilder()
                .setAddToken(NewToken.newBuilder().setUser(user).setTtlMillis(3_600_000)));
    }

    void stop() {
        nodes.stop("n1");
    }

    /** Stops the node, and takes its data away. */
    void wipe() throws IOException {
        stop();
        Files.move(
                folder.resolve("n1"), Files.createTempDirectory(folder, "old").resolve("n1"));
    }

    /** Replaces the cluster by one from a new backup. */
    void restore() throws IOException, NodeStartException {
        Path file = folder.resolve("backup");
        try (ClusterConnection admin = admin()) {
            admin.leader(PATIENCE).call(PATIENCE, stub -> {
                try {
                    return BackupFile.save(stub.backup(BackupRequest.getDefaultInstance()), file);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
        wipe();
        new NewCluster(config.forNode("n1"), Instant.now()).restore(file);
        start();
    }

    AccessChanged change(AccessChange.Builder change) {
        try (ClusterConnection admin = admin()) {
            return admin.changeAccess(change, PATIENCE);
        }
    }

    /** Returns a builder with a token of root. */
    HoldfastClientBuilder client() {
        return HoldfastClient.builder()
                .addresses(config.requireMember("n1").client().toString())
                .ttl(Duration.ofSeconds(60))
                .connectTimeout(PATIENCE)
                .token(rootToken);
    }

    @Override
    public void close() {
        nodes.close();
    }
}
