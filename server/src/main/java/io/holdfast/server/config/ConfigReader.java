// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and checks the configuration file. An error message has one line with the location and the error.
 *
 * <p>The result is correct as far as the file shows. The start of a node checks whether its ports are free and its data
 * folder can be used.
 */
public final class ConfigReader {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigReader.class);

    private static final List<String> KEYS = List.of(
            "cluster",
            "nodes",
            "insecure",
            "tls",
            "audit",
            "sessions",
            "limits",
            "raft",
            "snapshots",
            "disk",
            "max-version",
            "metrics",
            "logging",
            "http-api");
    private static final List<String> SESSIONS =
            List.of("ttl", "min-ttl", "max-ttl", "grace", "rest-with-entries", "plain-frames");
    private static final List<String> LIMITS = Stream.concat(
                    Stream.of(
                            "value-bytes",
                            "in-flight",
                            "queued-bytes",
                            "unsent-bytes",
                            "sessions",
                            "connections",
                            "unopened-connections",
                            "stale-reads",
                            "state-hashes",
                            "watches"),
                    SecurityConfig.QUOTAS.stream())
            .toList();
    private static final List<String> RAFT =
            List.of("election-min", "election-max", "entries-in-flight", "entry-bytes");
    private static final List<String> SNAPSHOTS = List.of("log-bytes", "log-entries", "interval", "apply-time");
    private static final List<String> DISK = List.of("low", "critical");

    private ConfigReader() {}

    /**
     * Returns the configuration of the node with that name. Logs the warnings.
     *
     * @throws ConfigException if the file cannot be read, is wrong, or does not contain the node, or if the node would
     *     accept connections from other machines and the file does not allow it
     */
    public static NodeConfig read(Path file, String node) {
        ClusterConfig config = check(file, System.getenv(), Optional.of(node)).config();
        config.warnings().forEach(warning -> LOG.warn("{}", warning));
        return config.forNode(node);
    }

    /**
     * Returns the content of the file, for callers that need all nodes.
     *
     * @throws ConfigException if the file cannot be read or is wrong
     */
    public static ClusterConfig read(Path file) {
        return check(file, System.getenv(), Optional.empty()).config();
    }

    /**
     * Valid configuration.
     *
     * @param settings the effective values with the defaults, sorted by keys such as {@code sessions.ttl}
     */
    public record Checked(ClusterConfig config, Map<String, String> settings) {}

    /**
     * Reads the file in an environment.
     *
     * @param node the node whose addresses are resolved and checked too
     * @throws ConfigException for the first error
     */
    public static Checked check(Path file, Map<String, String> environment, Optional<String> node) {
        return check(YamlFile.read(file), new ConfigSource(file, environment), node);
    }

    /**
     * Returns a cluster with the one node n1 on loopback. Variables override its keys, as they do in a file.
     *
     * @throws ConfigException if a port or a variable is wrong
     */
    public static ClusterConfig singleNode(int client, int raft, int http, Path data) {
        Path name = Path.of("dev");
        String yaml = """
                cluster: holdfast
                nodes: {n1: {client: 127.0.0.1:%s, raft: 127.0.0.1:%s, http: 127.0.0.1:%s, data: ${DEV_DATA}}}
                """.formatted(client, raft, http);
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.put("DEV_DATA", data.toString());
        return check(
                        YamlFile.parse(new SourceLocation(name, 0, ""), yaml),
                        new ConfigSource(name, environment),
                        Optional.of("n1"))
                .config();
    }

    static Checked check(Yaml.Mapping document, ConfigSource source, Optional<String> node) {
        Section root = Section.of(document, KEYS, source);
        ClusterConfig config = cluster(source, root);
        source.requireAllUsed();
        node.map(config::requireMember).filter(self -> !config.insecure()).ifPresent(self -> {
            Section nodes = root.section("nodes", names(config));
            requireLoopback(nodes.section(self.name(), MemberReader.KEYS), self, config.security());
        });
        return new Checked(config, source.settings);
    }

    private static ClusterConfig cluster(ConfigSource source, Section root) {
        String cluster = root.text("cluster");
        if (!cluster.matches(MemberReader.NAME)) {
            throw root.error("cluster", "'" + cluster + "' is not a valid name; " + MemberReader.NAME_RULE);
        }
        List<MemberConfig> members = MemberReader.read(root);
        Section metrics = root.section("metrics", List.of("queues"));
        return new ClusterConfig(
                source.file,
                cluster,
                members,
                root.flag("insecure", false),
                sessions(root.section("sessions", SESSIONS)),
                limits(root.section("limits", LIMITS), source.memory),
                raft(root.section("raft", RAFT)),
                snapshots(root.section("snapshots", SNAPSHOTS)),
                disk(root.section("disk", DISK)),
                root.count("max-version", ClusterVersions.LATEST, ClusterVersions.FIRST, ClusterVersions.LATEST),
                metrics.has("queues") ? Optional.of(metrics.text("queues")) : Optional.empty(),
                SecurityConfig.read(root, root.section("limits", LIMITS)),
                LoggingConfig.read(root),
                warnings(source, members.size()));
    }

    private static NodeConfig.Sessions sessions(Section section) {
        Duration ttl = section.duration("ttl", "10s", "1s", "24h");
        Duration minTtl = section.duration("min-ttl", "2s", "1s", "24h");
        Duration maxTtl = section.duration("max-ttl", "5m", "1s", "24h");
        Duration grace = section.duration("grace", "2s", "100ms", "24h");
        if (minTtl.compareTo(maxTtl) > 0) {
            throw section.error("min-ttl", "is greater than max-ttl; lower min-ttl, or raise max-ttl");
        }
        if (ttl.compareTo(minTtl) < 0 || ttl.compareTo(maxTtl) > 0) {
            throw section.error("ttl", "is not between min-ttl and max-ttl; change one of the three");
        }
        if (grace.compareTo(ttl) >= 0) {
            throw section.error("grace", "is not less than ttl; a session must end sooner if its connection is closed");
        }
        return new NodeConfig.Sessions(
                ttl,
                minTtl,
                maxTtl,
                grace,
                section.flag("rest-with-entries", false),
                section.flag("plain-frames", true));
    }

    private static NodeConfig.Limits limits(Section section, MemoryBudget memory) {
        return new NodeConfig.Limits(
                (int) section.size("value-bytes", "1MiB", "1", Integer.toString(Limits.VALUE_BYTES)),
                section.count("in-flight", 4096, 1, Limits.COMMANDS_PER_SESSION),
                // With room for only a few frames, one large frame would delay all clients.
                section.size("queued-bytes", UnitParser.format(memory.queuedBytes()), "8MiB", "4GiB"),
                // A limit below that of one stream would end a slow client too early.
                section.size("unsent-bytes", UnitParser.format(memory.unsentBytes()), "16MiB", "4GiB"),
                counts(section, memory),
                memory);
    }

    private static NodeConfig.Counts counts(Section section, MemoryBudget memory) {
        NodeConfig.Counts byDefault = NodeConfig.Counts.DEFAULT;
        int sessions = section.count("sessions", byDefault.sessions(), 1, 1_000_000);
        // A session that reconnects has two streams for a moment: the old stream ends when the new one is attached.
        int connections = section.count("connections", 2 * sessions, 1, 2_000_000);
        if (connections < sessions) {
            throw section.error(
                    "connections",
                    "is less than sessions, but each session has a connection; raise connections, or lower sessions");
        }
        return new NodeConfig.Counts(
                sessions,
                connections,
                section.count("unopened-connections", byDefault.unopenedConnections(), 16, 100_000),
                section.count("stale-reads", memory.staleReads(), 1, 1_024),
                section.count("state-hashes", byDefault.stateHashes(), 1, 16),
                section.count("watches", byDefault.watches(), 1, 1_000_000));
    }

    private static NodeConfig.Raft raft(Section section) {
        Duration least = section.duration("election-min", "500ms", "100ms", "60s");
        Duration most = section.duration("election-max", "1s", "100ms", "60s");
        if (least.compareTo(most) >= 0) {
            // Each node draws its timeout between these two. With equal values, all nodes would stand for election at
            // the same time, repeatedly.
            throw section.error("election-min", "is not less than election-max; set election-max to twice this value");
        }
        return new NodeConfig.Raft(
                least,
                most,
                section.count("entries-in-flight", 4, 1, 64),
                // Ratis refuses entries above 4 MiB, and one command can be slightly larger than 1 MiB.
                (int) section.size("entry-bytes", "1MiB", "16KiB", "1MiB"));
    }

    private static NodeConfig.Snapshots snapshots(Section section) {
        return new NodeConfig.Snapshots(
                section.size("log-bytes", "64MiB", "1MiB", "64GiB"),
                section.count("log-entries", 50_000, 1_000, 1_000_000_000),
                section.duration("interval", "10m", "1s", "24h"),
                section.duration("apply-time", "250ms", "10ms", "24h"));
    }

    private static NodeConfig.Disk disk(Section section) {
        long low = section.size("low", "512MiB", "1MiB", "1024GiB");
        long critical = section.size("critical", "128MiB", "1MiB", "1024GiB");
        if (critical >= low) {
            throw section.error("critical", "is not less than low; a node must refuse commands before it stops");
        }
        return new NodeConfig.Disk(low, critical);
    }

    private static List<String> warnings(ConfigSource source, int members) {
        List<String> warnings = new ArrayList<>(source.warnings);
        if (members % 2 == 0) {
            warnings.add(source.file + ": nodes: " + members + " nodes tolerate the failure of no more nodes than "
                    + (members - 1) + " do; use an odd number");
        }
        return warnings;
    }

    private static List<String> names(ClusterConfig config) {
        return config.members().stream().map(MemberConfig::name).toList();
    }

    private static void requireLoopback(Section node, MemberConfig self, SecurityConfig security) {
        Map<String, Endpoint> endpoints = Map.of("client", self.client(), "raft", self.raft(), "http", self.http());
        for (String key : MemberReader.ENDPOINTS) {
            Endpoint endpoint = endpoints.get(key);
            try {
                if (endpoint != null && security.tls(key).isEmpty() && !endpoint.isLoopback()) {
                    throw node.error(
                            key,
                            endpoint + " accepts connections from other machines, and has no TLS; configure tls." + key
                                    + " (see 'holdfast tls init'), use a loopback address, or write 'insecure: true' if you trust the network");
                }
            } catch (UnknownHostException e) {
                throw node.error(key, "the host '" + endpoint.host() + "' cannot be resolved to an address");
            }
        }
    }
}
