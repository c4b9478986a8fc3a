// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.tls;

import io.holdfast.server.config.AdvertisedAddresses;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.TlsConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Certificates of a trial cluster in one folder. The Raft ports have a CA of their own, so that no certificate of a
 * client is valid there.
 */
public record TrialCertificates(Path folder) {
    /** Returns the file of the CA for the client ports and the HTTP ports. */
    public Path ca() {
        return folder.resolve("ca.pem");
    }

    /** Returns the certificate of a client. */
    public Path certificate(String client) {
        return folder.resolve("client-" + client + ".pem");
    }

    /** Returns the key of a client. */
    public Path key(String client) {
        return folder.resolve("client-" + client + ".key");
    }

    /**
     * Creates both CAs, a certificate for each port of each node, and one with the name {@code CN=<client>} for each
     * client.
     */
    public void create(List<MemberConfig> nodes, List<String> clients, Instant from, Instant to) throws IOException {
        Files.createDirectories(folder);
        String id = HexFormat.of().toHexDigits(new SecureRandom().nextInt()); // tells the CAs of a rotation apart
        CertificateAuthority ca = new CertificateAuthority("Holdfast trial " + id);
        CertificateAuthority raftCa = new CertificateAuthority("Holdfast trial Raft " + id);
        ca.own().write(folder, "ca");
        raftCa.own().write(folder, "raft-ca");
        for (MemberConfig node : nodes) {
            Set<String> hosts = hosts(node);
            ca.issue(node.name(), hosts, from, to).write(folder, "node-" + node.name() + "-client");
            ca.issue(node.name(), hosts, from, to).write(folder, "node-" + node.name() + "-http");
            raftCa.issue(node.name(), hosts, from, to).write(folder, "node-" + node.name() + "-raft");
        }
        for (String client : clients) {
            ca.issue(client, List.of(), from, to).write(folder, "client-" + client);
        }
    }

    private static Set<String> hosts(MemberConfig node) {
        AdvertisedAddresses at = node.advertised();
        Stream<Endpoint> routes =
                at.routes().values().stream().flatMap(route -> Stream.of(route.client(), route.raft()));
        Set<String> hosts = Stream.concat(Stream.of(at.client(), at.raft(), at.http(), node.client()), routes)
                .filter(address -> !address.isWildcard())
                .map(Endpoint::host)
                .collect(Collectors.toCollection(TreeSet::new));
        hosts.addAll(List.of("localhost", "127.0.0.1"));
        return hosts;
    }

    /** Returns the settings of all ports. Clients may use certificates. */
    public Map<String, TlsConfig> config() {
        Map<String, TlsConfig> ports = new TreeMap<>();
        for (String port : List.of("client", "http", "raft")) {
            boolean isRaft = port.equals("raft");
            ports.put(
                    port,
                    new TlsConfig(
                            folder.resolve("node-$node-" + port + ".pem"),
                            folder.resolve("node-$node-" + port + ".key"),
                            Optional.of(isRaft ? folder.resolve("raft-ca.pem") : ca()),
                            Optional.empty(),
                            isRaft ? TlsConfig.ClientCertificates.REQUIRED : TlsConfig.ClientCertificates.OPTIONAL));
        }
        return ports;
    }

    /** Returns the same settings as YAML for a configuration file. */
    public String yaml() {
        StringBuilder yaml = new StringBuilder("tls:\n");
        config().forEach((port, tls) -> yaml.append("  " + port + ":\n")
                .append(line("certificate", tls.certificate()))
                .append(line("key", tls.key()))
                .append(line("ca", tls.ca().orElseThrow()))
                .append(port.equals("raft") ? "" : "    client-certificates: optional\n"));
        return yaml.toString();
    }

    private static String line(String key, Path file) {
        return "    " + key + ": '" + file.toString().replace("'", "''") + "'\n";
    }
}
