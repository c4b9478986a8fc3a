// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import com.google.common.base.Splitter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Settings for TLS, the audit log and the limits of single callers. Users and roles are not settings: they are in the
 * replicated state.
 *
 * @param tls the settings of the ports with TLS, by {@code client}, {@code raft} and {@code http}
 */
public record SecurityConfig(Map<String, TlsConfig> tls, Audit audit, Quotas quotas, HttpApi httpApi) {
    /** Settings without TLS and without quotas. */
    public static final SecurityConfig DEFAULT = new SecurityConfig(Map.of(), Audit.DEFAULT, Quotas.NONE);

    /** Keys of the quotas below {@code limits}. */
    static final List<String> QUOTAS = List.of(
            "connections-per-address",
            "connections-per-user",
            "sessions-per-address",
            "sessions-per-user",
            "requests-per-second",
            "watches-per-user");

    public SecurityConfig {
        tls = Map.copyOf(tls);
    }

    /** Creates settings with the defaults for the HTTP API. */
    public SecurityConfig(Map<String, TlsConfig> tls, Audit audit, Quotas quotas) {
        this(tls, audit, quotas, new HttpApi(Optional.empty(), List.of()));
    }

    /**
     * Settings of the HTTP API for objects.
     *
     * @param enabled empty if it is on only at a loopback address
     * @param hosts further names that the header Host may have without authentication
     */
    public record HttpApi(Optional<Boolean> enabled, List<String> hosts) {
        static HttpApi read(Section section) {
            return new HttpApi(
                    section.has("enabled") ? Optional.of(section.flag("enabled", false)) : Optional.empty(),
                    Splitter.onPattern("[,\\s]")
                            .omitEmptyStrings()
                            .splitToList(section.has("hosts") ? section.text("hosts") : ""));
        }
    }

    /**
     * Settings of the audit log.
     *
     * @param folder the folder, which may contain {@code $node}; empty for {@code audit} in the data folder
     * @param fileBytes size at which a file is rotated
     * @param files number of files that are kept of each of the three logs
     */
    public record Audit(Optional<Path> folder, long fileBytes, int files) {
        /** Default settings. */
        public static final Audit DEFAULT = new Audit(Optional.empty(), 10L << 20, 5);
    }

    /**
     * Limits of one address, user or session. 0 means no limit.
     *
     * @param requestsPerSecond commands and queries of one session
     * @param watchesPerUser open watches of one user on this node
     */
    public record Quotas(
            int connectionsPerAddress,
            int connectionsPerUser,
            int sessionsPerAddress,
            int sessionsPerUser,
            int requestsPerSecond,
            int watchesPerUser) {
        /** No limits. */
        public static final Quotas NONE = new Quotas(0, 0, 0, 0, 0, 0);
    }

    static SecurityConfig read(Section root, Section limits) {
        Section tls = root.section("tls", MemberReader.ENDPOINTS);
        Section audit = root.section("audit", List.of("folder", "file-bytes", "files"));
        int[] quotas = QUOTAS.stream()
                .mapToInt(key -> limits.count(key, 0, 0, 10_000_000))
                .toArray();
        return new SecurityConfig(
                MemberReader.ENDPOINTS.stream()
                        .filter(tls::has)
                        .collect(Collectors.toMap(port -> port, port -> TlsConfig.read(tls, port))),
                new Audit(
                        audit.has("folder") ? Optional.of(audit.path("folder")) : Optional.empty(),
                        audit.size("file-bytes", "10MiB", "4KiB", "1GiB"),
                        audit.count("files", Audit.DEFAULT.files(), 2, 1_000)),
                new Quotas(quotas[0], quotas[1], quotas[2], quotas[3], quotas[4], quotas[5]),
                HttpApi.read(root.section("http-api", List.of("enabled", "hosts"))));
    }

    /** Returns the TLS of the port {@code client}, {@code raft} or {@code http}; empty if it has none. */
    public Optional<TlsConfig> tls(String port) {
        return Optional.ofNullable(tls.get(port));
    }

    /** Returns the URL of an HTTP port. */
    public String url(Endpoint http) {
        return (tls.containsKey("http") ? "https://" : "http://") + http;
    }
}
