// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import io.holdfast.server.config.AdvertisedAddresses;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.remote.TrialAccess;
import io.holdfast.server.tls.TrialCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the configuration of a {@link ProcessCluster}. */
public final class ConfigFile {
    private ConfigFile() {}

    /** Returns the nodes {@code n1}, {@code n2} … with free ports, one on each host. */
    static List<MemberConfig> members(List<NodeHost> hosts, Path folder) {
        List<MemberConfig> members = new ArrayList<>();
        for (NodeHost host : hosts) {
            String name = "n" + (members.size() + 1);
            members.add(new MemberConfig(
                    name, free(host.clients()), free(host.nodes()), free(host.nodes()), folder.resolve(name)));
        }
        return members;
    }

    private static Endpoint free(String host) {
        return new Endpoint(host, FreePorts.next().port());
    }

    /** Replaces the file atomically, and returns its content. The settings are additional YAML. */
    public static ClusterConfig write(Path file, List<MemberConfig> members, String settings) throws IOException {
        String yaml = members.stream()
                .map(ConfigFile::node)
                .collect(Collectors.joining("", "cluster: chaos\nnodes:\n", settings));
        Files.move(Files.writeString(file.resolveSibling("next.yaml"), yaml), file, StandardCopyOption.ATOMIC_MOVE);
        return ConfigReader.read(file);
    }

    static TrialCertificates certificates(Path folder) {
        return new TrialCertificates(folder.resolve("tls"));
    }

    /** Creates certificates that stay valid when a clock jumps, and returns their settings. */
    static String createCertificates(Path folder, List<MemberConfig> members) throws IOException {
        Duration margin = Duration.ofDays(3_000);
        certificates(folder)
                .create(
                        members,
                        TrialAccess.CLIENTS,
                        Instant.now().minus(margin),
                        Instant.now().plus(margin));
        return certificates(folder).yaml();
    }

    private static String node(MemberConfig node) {
        AdvertisedAddresses at = node.advertised();
        String routes = at.routes().entrySet().stream()
                .map(route -> "%s: {client: '%s', raft: '%s'}"
                        .formatted(
                                route.getKey(),
                                route.getValue().client(),
                                route.getValue().raft()))
                .collect(Collectors.joining(", "));
        return "  %s: {client: %s, raft: %s, http: %s, data: %1$s, routes: {%s}}\n"
                .formatted(
                        node.name(),
                        port(node.client(), at.client()),
                        port(node.raft(), at.raft()),
                        port(node.http(), at.http()),
                        routes);
    }

    private static String port(Endpoint listen, Endpoint advertise) {
        return listen.equals(advertise)
                ? "'" + listen + "'"
                : "{listen: '" + listen + "', advertise: '" + advertise + "'}";
    }
}
