// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.TlsConfig;
import io.holdfast.server.node.Node;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.server.tls.TrialCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.slf4j.LoggerFactory;

/** The configuration files of up to two nodes, and those nodes in this JVM. */
final class LocalNodes implements AutoCloseable {
    private static final int PORTS = 6;
    private static final int ATTEMPTS = 1_000;

    private final Path folder;
    private final List<Integer> ports = new ArrayList<>();
    private final List<Node> running = new ArrayList<>();

    LocalNodes(Path folder) {
        this.folder = folder;
        // Below the ports of outgoing connections, which could take one before its node starts.
        new Random()
                .ints(ATTEMPTS, 10_000, 30_000)
                .distinct()
                .filter(LocalNodes::isFree)
                .limit(PORTS)
                .forEach(ports::add);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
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
            yaml.append("  n%s: {client: 127.0.0.1:%s, raft: 127.0.0.1:%s, http: 127.0.0.1:%s, data: %s/n%1$s}\n"
                    .formatted(i + 1, ports.get(3 * i), ports.get(3 * i + 1), ports.get(3 * i + 2), data));
        }
        return ConfigReader.read(Files.writeString(folder.resolve(name + ".yaml"), yaml));
    }

    void start(ClusterConfig config, String name) throws NodeStartException {
        // The default handler would halt this JVM when a removed member stops itself.
        running.add(Node.start(
                config.forNode(name),
                (why, cause) -> LoggerFactory.getLogger(LocalNodes.class)
                        .warn("node stopped itself node={} reason={}", name, why, cause)));
    }

    void stopAll() {
        running.forEach(Node::close);
        running.clear();
    }

    @Override
    public void close() {
        stopAll();
    }
}
