// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.warmup;

import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.node.LocalNodes;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.tls.CertificateAuthority;
import io.holdfast.tls.TlsContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Leader and follower in this process that share no state with its node. Their ports are on loopback. They either
 * require a certificate from their private folder, or have a random address. Not thread-safe.
 */
final class ScratchCluster implements AutoCloseable {
    private static final String SETTINGS = """
            cluster: warm-up
            raft: {election-min: 1s, election-max: 3s}
            snapshots: {apply-time: 24h}
            limits: {sessions: 256}
            """;
    private static final String TLS = """
            tls:
              client: {certificate: $node.pem, key: $node.key, ca: ca.pem, client-certificates: required}
              http: {certificate: $node.pem, key: $node.key, ca: ca.pem, client-certificates: required}
              raft: {certificate: $node.pem, key: $node.key, ca: ca.pem}
            """;
    private static final String TLS_HOST = "127.0.0.1";

    private final ClusterConfig config;
    private final LocalNodes nodes = new LocalNodes();
    private final AdminLogin login;

    /** Shared by all streams. Otherwise the JVM would spend the warm-up on compiling the parser of certificates. */
    private final Optional<TlsContext> tls;

    /**
     * Writes the configuration and any certificates. The names of the nodes begin with the prefix.
     *
     * @param openHost a result of {@link #randomHost} for ports without TLS; empty for TLS
     */
    ScratchCluster(Path folder, String prefix, Optional<String> openHost) throws IOException {
        FileTrees.createPrivate(folder);
        List<String> names = List.of(prefix + "-a", prefix + "-b");
        StringBuilder yaml = new StringBuilder(SETTINGS);
        if (openHost.isEmpty()) {
            writeCertificates(folder, prefix, names);
            yaml.append(TLS);
        }
        yaml.append("http-api: {enabled: false}\nnodes:\n"); // on loopback, it would be on by default
        String host = openHost.orElse(TLS_HOST);
        Set<Integer> ports = new HashSet<>();
        for (String name : names) {
            yaml.append("  %s: {data: %1$s, client: %s, raft: %s, http: %s}\n"
                    .formatted(name, free(host, ports), free(host, ports), free(host, ports)));
        }
        Path file = Files.writeString(folder.resolve("scratch.yaml"), yaml);
        config = ConfigReader.check(file, Map.of("HOLDFAST_MEMORY", "512MiB"), Optional.empty())
                .config();
        login = new AdminLogin(config.security().tls("client").map(port -> port.settings(prefix + "-a")), "");
        tls = login.context();
    }

    private static void writeCertificates(Path folder, String issuer, List<String> names) throws IOException {
        CertificateAuthority ca = new CertificateAuthority(issuer);
        CertificateAuthority.writeCertificates(
                folder.resolve("ca.pem"), List.of(ca.own().certificate()));
        for (String name : names) {
            ca.issue(name, List.of(TLS_HOST), Duration.ofDays(1)).write(folder, name);
        }
    }

    /**
     * Returns a random loopback address; empty if the system has only one, as macOS does. On the usual address, a new
     * client of a stopped node could find a scratch node at that node's port.
     */
    static Optional<String> randomHost() {
        Random random = ThreadLocalRandom.current();
        String host = "127." + random.nextInt(128, 255) + "." + random.nextInt(256) + "." + random.nextInt(1, 255);
        try {
            return Optional.of(free(host, new HashSet<>()).host());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns an ephemeral port, because any other one may belong to a service that has not started yet. */
    private static Endpoint free(String host, Set<Integer> used) throws IOException {
        try (ServerSocket probe = new ServerSocket(0, 1, InetAddress.getByName(host))) {
            return used.add(probe.getLocalPort()) ? new Endpoint(host, probe.getLocalPort()) : free(host, used);
        }
    }

    void start() throws NodeStartException {
        for (MemberConfig member : config.members()) {
            nodes.startGuest(config.forNode(member.name()));
        }
    }

    /** Returns a new stream to the leader; empty if there is none, or it does not answer. */
    Optional<ScratchStream> connect(boolean isGrpc) throws IOException {
        for (MemberConfig member : config.members()) {
            var failure = nodes.failure(member.name());
            if (failure.isPresent()) {
                throw new IOException(failure.get().reason());
            }
        }
        return nodes.serving().stream().findFirst().flatMap(name -> connect(name, isGrpc));
    }

    private Optional<ScratchStream> connect(String node, boolean isGrpc) {
        Endpoint address = config.requireMember(node).client();
        if (isGrpc) {
            return Optional.of(new GrpcStream(login.channel(address, tls)
                    .proxyDetector(target -> null)
                    .directExecutor()
                    .build()));
        }
        try {
            Socket socket = SocketChannel.open(address.resolve()).socket(); // unlike a Socket, it uses no proxy
            if (tls.isPresent()) {
                socket = tls.get().jdk().getSocketFactory().createSocket(socket, TLS_HOST, address.port(), true);
            }
            return Optional.of(new PlainStream(socket));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        nodes.close();
    }
}
