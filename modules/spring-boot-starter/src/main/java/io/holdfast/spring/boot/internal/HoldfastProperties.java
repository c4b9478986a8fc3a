// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.HoldfastClientBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.util.unit.DataSize;

/**
 * Properties of the client. A misspelled one stops the application, because it may be a credential or a TLS setting.
 *
 * @param enabled Set to false for an application without a client, for example in a test.
 * @param addresses Client addresses of some or all nodes, as host:port. Without it, HOLDFAST_ENDPOINTS applies.
 * @param clientName Name of this client that inspections show. The default is spring.application.name.
 * @param hostName Host that inspections show. The default is the name of this host.
 * @param ttl Time for which a disconnected client keeps its locks. A number without a unit means seconds.
 * @param connectTimeout Time for which the start, and each call after a lost session, waits for a session. A number
 *     without a unit means seconds.
 * @param maxQueuedCalls Maximum number of asynchronous calls that wait to be sent.
 * @param user Name of the user of the password.
 * @param password Password of the user.
 * @param token Token, instead of a password.
 * @param tokenFile File with a token, instead of a password. The client reads it for each connection.
 * @param insecure Set to true to send credentials to other hosts without TLS.
 * @param ssl TLS settings.
 * @param lockRegistry Name of the lock table of the LockRegistry bean.
 * @param shedlock Name of the dict of the LockProvider bean.
 * @param lazy Set to true to start without the cluster. The client then connects in the background. An application
 *     with a member of a cluster does so by default.
 * @param shutdownTimeout Time for which the client stays open for tasks that outlive the shutdown of their executors. A
 *     number without a unit means seconds.
 * @param node Node in this application.
 */
@ConfigurationProperties(prefix = "holdfast", ignoreUnknownFields = false)
public record HoldfastProperties(
        @DefaultValue("true") boolean enabled,

        @DefaultValue({"127.0.0.1:4501", "127.0.0.1:4502", "127.0.0.1:4503"})
        List<String> addresses,

        @Nullable String clientName,
        @Nullable String hostName,

        @DefaultValue("10s") @DurationUnit(ChronoUnit.SECONDS)
        Duration ttl,

        @DefaultValue("30s") @DurationUnit(ChronoUnit.SECONDS)
        Duration connectTimeout,

        @DefaultValue("65536") int maxQueuedCalls,
        @Nullable String user,
        @Nullable String password,
        @Nullable String token,
        @Nullable String tokenFile,
        @DefaultValue("false") boolean insecure,
        @DefaultValue Ssl ssl,
        @DefaultValue("spring/locks") String lockRegistry,
        @DefaultValue("shedlock") String shedlock,
        @DefaultValue("false") boolean lazy,

        @DefaultValue("30s") @DurationUnit(ChronoUnit.SECONDS)
        Duration shutdownTimeout,

        @DefaultValue Node node) {
    /**
     * TLS settings.
     *
     * @param enabled Set to true for TLS with the authorities of the JVM. The default is true if there is a bundle.
     * @param bundle Name of the SSL bundle with the authorities, and optionally the certificate of this client.
     */
    public record Ssl(@Nullable Boolean enabled, @Nullable String bundle) {}

    /**
     * Node in this application.
     *
     * @param directory Data directory of a node in this application. Without peers, it is a single node.
     * @param config Path of the cluster's holdfast.yaml, instead of a directory and peers.
     * @param name Name of this member in the file or among the peers.
     * @param peers Addresses of all members by name, including this one. Each has client, raft and http, as host:port.
     * @param settings Further keys of holdfast.yaml with their values, such as sessions.max-ttl.
     * @param memory Memory budget of the node, such as 1GB. The default is 512MB.
     */
    public record Node(
            @Nullable String directory,
            @Nullable String config,
            @Nullable String name,
            @DefaultValue Map<String, Peer> peers,
            @DefaultValue Map<String, String> settings,
            @Nullable DataSize memory) {}

    /**
     * Addresses of a member, as host:port.
     *
     * @param client Address for clients.
     * @param raft Address for the other members.
     * @param http Address of the console and the HTTP API.
     */
    public record Peer(
            @Nullable String client,
            @Nullable String raft,
            @Nullable String http) {}

    /** Applies the properties, except those of TLS. An empty text counts as absent. */
    void applyTo(HoldfastClientBuilder builder) {
        builder.addresses(addresses)
                .ttl(ttl)
                .connectTimeout(connectTimeout)
                .maxQueuedCalls(maxQueuedCalls)
                .insecure(insecure);
        given(clientName).ifPresent(builder::clientName);
        given(hostName).ifPresent(builder::hostName);
        if (Stream.of(given(password), given(token), given(tokenFile))
                        .flatMap(Optional::stream)
                        .count()
                > 1) {
            throw new IllegalArgumentException(
                    "Set only one of holdfast.password, holdfast.token and holdfast.token-file.");
        }
        if (given(user).isPresent() != given(password).isPresent()) {
            throw new IllegalArgumentException("Set both holdfast.user and holdfast.password, or none of them.");
        }
        given(password).ifPresent(secret -> builder.password(Objects.requireNonNull(user), secret));
        given(token).ifPresent(builder::token);
        given(tokenFile).map(Path::of).ifPresent(builder::tokenFile);
    }

    static Optional<String> given(@Nullable String text) {
        return Optional.ofNullable(text).filter(value -> !value.isEmpty());
    }

    /** Leaves out the credentials. */
    @Override
    public String toString() {
        return "HoldfastProperties" + addresses;
    }
}
