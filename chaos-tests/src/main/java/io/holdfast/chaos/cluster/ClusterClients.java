// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.TlsOptions;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.remote.TrialAccess;
import io.holdfast.server.tls.TrialCertificates;
import io.holdfast.tls.TlsSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Creates the clients of the one cluster that this process tests, with TLS and a certificate if it is secure. Client
 * processes inherit the setting through their environment.
 */
public final class ClusterClients {
    private static final List<String> FILES = List.of("CA", "CERT", "KEY");
    private static final String INHERITED = "HOLDFAST_CHAOS_";

    /** Files in the order of {@link #FILES}; empty for a cluster without TLS. */
    private static volatile List<Path> files = fromEnvironment(INHERITED);

    private ClusterClients() {}

    private static List<Path> fromEnvironment(String prefix) {
        return FILES.stream()
                .map(name -> System.getenv(prefix + name))
                .filter(Objects::nonNull)
                .map(Path::of)
                .toList();
    }

    /** Uses the certificates of an own cluster from now on; none if empty. */
    static void use(Optional<TrialCertificates> trial) {
        files = trial.map(all -> List.of(all.ca(), all.certificate(TrialAccess.USER), all.key(TrialAccess.USER)))
                .orElse(List.of());
    }

    /**
     * Uses the files that the command line of Holdfast takes from the environment, for a cluster of the user.
     *
     * @throws IllegalArgumentException if a variable is missing
     */
    public static void useEnvironment() {
        List<Path> named = fromEnvironment("HOLDFAST_");
        if (named.size() < FILES.size()) {
            throw new IllegalArgumentException(
                    "--secure needs HOLDFAST_CA, HOLDFAST_CERT and HOLDFAST_KEY for a running cluster.");
        }
        files = named;
    }

    /** Passes the setting to a client process. */
    static void export(Map<String, String> environment) {
        List<Path> now = files;
        for (int i = 0; i < now.size(); i++) {
            environment.put(INHERITED + FILES.get(i), now.get(i).toString());
        }
    }

    /** Returns the builder of a client. Commas separate the addresses. */
    public static HoldfastClientBuilder builder(String addresses) {
        List<Path> now = files;
        HoldfastClientBuilder builder = HoldfastClient.builder().addresses(addresses);
        return now.isEmpty()
                ? builder
                : builder.tls(TlsOptions.trusting(now.get(0)).withCertificate(now.get(1), now.get(2)));
    }

    /** Returns the builder of a channel to one node. */
    public static NettyChannelBuilder channel(String address) {
        List<Path> now = files;
        AdminLogin login = now.isEmpty()
                ? AdminLogin.NONE
                : new AdminLogin(Optional.of(TlsSettings.SYSTEM.trusting(now.get(0))), "")
                        .withCertificate(now.get(1), now.get(2));
        return login.channel(Endpoint.parse(address), login.context());
    }
}
