// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import static io.holdfast.bench.driver.Operation.ADD;
import static io.holdfast.bench.driver.Operation.BULK;
import static io.holdfast.bench.driver.Operation.CACHED;
import static io.holdfast.bench.driver.Operation.CONTENDED;
import static io.holdfast.bench.driver.Operation.FANOUT;
import static io.holdfast.bench.driver.Operation.FOLLOWED;
import static io.holdfast.bench.driver.Operation.KEYED;
import static io.holdfast.bench.driver.Operation.LOCK;
import static io.holdfast.bench.driver.Operation.MAP;
import static io.holdfast.bench.driver.Operation.PUT;
import static io.holdfast.bench.driver.Operation.QUEUE;
import static io.holdfast.bench.driver.Operation.RANDOM;
import static io.holdfast.bench.driver.Operation.READ;
import static io.holdfast.bench.driver.Operation.SEMAPHORE;
import static io.holdfast.bench.driver.Operation.STALE;
import static io.holdfast.bench.driver.Operation.TRANSFER;
import static io.holdfast.bench.driver.Operation.WATCH;
import static io.holdfast.bench.driver.Operation.WATCH100;
import static io.holdfast.bench.driver.Operation.WATCHED;

import io.holdfast.bench.driver.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Compared system, with its default settings, except that each one that can sync does so for every write. */
enum Product {
    HOLDFAST("compare.HoldfastDriver", 3, "three nodes, synced") {
        @Override
        ProcessBuilder node(Layout at, int node) throws IOException {
            return HoldfastSetup.node(at, node, false);
        }

        @Override
        boolean isReady(Layout at, int node) {
            return at.get(node, 2, "/health/ready").startsWith("HTTP/1.1 200");
        }

        @Override
        boolean leads(Layout at, int node) {
            return at.get(node, 2, "/metrics").lines().anyMatch(line -> line.matches("holdfast_leader\\b.* 1.0"));
        }
    },
    TLS("compare.HoldfastDriver", 3, "Holdfast with mutual TLS for clients and between nodes") {
        @Override
        ProcessBuilder node(Layout at, int node) throws IOException {
            return HoldfastSetup.node(at, node, true);
        }

        @Override
        boolean isReady(Layout at, int node) {
            return HOLDFAST.isReady(at, node);
        }
    },

    AUTH("compare.HoldfastDriver", 3, "Holdfast with mutual TLS, and a user whose rights are checked") {
        @Override
        ProcessBuilder node(Layout at, int node) throws IOException {
            return HoldfastSetup.node(at, node, true);
        }

        @Override
        boolean isReady(Layout at, int node) {
            return HOLDFAST.isReady(at, node);
        }

        @Override
        void prepare(Layout at) {
            HoldfastSetup.enableAuthentication(at);
        }
    },

    BEFORE("compare.HoldfastDriver", 3, "the nodes and the client of the checkout in BENCH_BEFORE") {
        @Override
        ProcessBuilder node(Layout at, int node) throws IOException {
            String config = HoldfastSetup.config(at, false).toString();
            return new ProcessBuilder(before() + "/bin/holdfast", "node", "--config", config, "--node", "n" + node);
        }

        @Override
        boolean isReady(Layout at, int node) {
            return HOLDFAST.isReady(at, node);
        }

        @Override
        boolean leads(Layout at, int node) {
            return HOLDFAST.leads(at, node);
        }
    },

    BASE(
            "compare.HoldfastDriver",
            3,
            "the same cluster, with lock for keyed, put for watched and followed, and map for cached") {
        @Override
        ProcessBuilder node(Layout at, int node) throws IOException {
            return HOLDFAST.node(at, node);
        }
    },

    HTTP("compare.HttpDriver", 3, "Holdfast through its HTTP API") {
        @Override
        ProcessBuilder node(Layout at, int node) throws IOException {
            return HOLDFAST.node(at, node);
        }

        @Override
        boolean isReady(Layout at, int node) {
            return HOLDFAST.isReady(at, node);
        }
    },

    ZOOKEEPER("zookeeper.ZooKeeperDriver", 3, "three nodes, synced; a read is sync and get, without a quorum") {
        @Override
        ProcessBuilder node(Layout at, int node) throws IOException {
            Path data = Files.createDirectories(at.folder().resolve("n" + node));
            Files.writeString(data.resolve("myid"), Integer.toString(node + 1));
            Path config = Files.write(
                    data.resolve("zoo.cfg"),
                    List.of(
                            "tickTime=2000",
                            "initLimit=10",
                            "syncLimit=5",
                            "maxClientCnxns=0",
                            "admin.enableServer=false",
                            "dataDir=" + data,
                            "clientPortAddress=127.0.0.1",
                            "clientPort=" + at.port(node, 0),
                            Layout.each(
                                    "\n", i -> "server." + (i + 1) + "=" + at.address(i, 1) + ":" + at.port(i, 2))));
            return java("org.apache.zookeeper.server.quorum.QuorumPeerMain", config.toString());
        }

        @Override
        boolean isReady(Layout at, int node) {
            return at.probe(node, 0, "srvr").contains("Mode: ");
        }

        @Override
        boolean leads(Layout at, int node) {
            return at.probe(node, 0, "srvr").contains("Mode: leader");
        }
    },
    ETCD("etcd.EtcdDriver", 3, "three nodes, synced") {
        @Override
        ProcessBuilder node(Layout at, int node) {
            String clients = "=http://" + at.address(node, 0);
            String peers = "=http://" + at.address(node, 1);
            return new ProcessBuilder(
                    "etcd",
                    "--name=n" + node,
                    "--data-dir=n" + node,
                    "--listen-client-urls" + clients,
                    "--advertise-client-urls" + clients,
                    "--listen-peer-urls" + peers,
                    "--initial-advertise-peer-urls" + peers,
                    "--initial-cluster=" + Layout.each(",", i -> "n" + i + "=http://" + at.address(i, 1)));
        }

        @Override
        boolean isReady(Layout at, int node) {
            return at.get(node, 0, "/health").contains("\"true\"");
        }

        @Override
        boolean leads(Layout at, int node) {
            return at.get(node, 0, "/metrics").contains("\netcd_server_is_leader 1");
        }
    },
    GATEWAY("compare.HttpDriver", 3, "the JSON gateway of three etcd nodes, against the HTTP API") {
        @Override
        ProcessBuilder node(Layout at, int node) throws IOException {
            return ETCD.node(at, node);
        }

        @Override
        boolean isReady(Layout at, int node) {
            return ETCD.isReady(at, node);
        }
    },
    HAZELCAST("hazelcast.HazelcastDriver", 3, "three nodes, in memory; queues are not linearizable") {
        @Override
        ProcessBuilder node(Layout at, int node) {
            return java(
                    "io.holdfast.bench.hazelcast.HazelcastMember",
                    at.clientAddresses(),
                    Integer.toString(at.port(node, 0)));
        }
    },
    REDIS("redis.RedisDriver", 1, "one node, synced") {
        @Override
        ProcessBuilder node(Layout at, int node) {
            return new ProcessBuilder(
                    "redis-server",
                    "--bind",
                    "127.0.0.1",
                    "--port",
                    Integer.toString(at.port(node, 0)),
                    "--appendonly",
                    "yes",
                    "--appendfsync",
                    "always");
        }

        @Override
        boolean isReady(Layout at, int node) {
            return at.probe(node, 0, "PING\r\nQUIT\r\n").contains("PONG");
        }
    },
    JGROUPS("jgroups.JGroupsDriver", 2, "three members, synced; the client is one of them") {
        @Override
        ProcessBuilder node(Layout at, int node) {
            return java("io.holdfast.bench.jgroups.JGroupsDriver", at.clientAddresses(), Integer.toString(node));
        }
    };

    final int nodes;
    final String setup;
    private final String driver;

    Product(String driver, int nodes, String setup) {
        this.driver = driver;
        this.nodes = nodes;
        this.setup = setup;
    }

    /** Writes the configuration of a node, and returns its command. It runs in the folder of the layout. */
    abstract ProcessBuilder node(Layout at, int node) throws IOException;

    /** Returns whether a node serves. Always true if the driver waits for that itself. */
    boolean isReady(Layout at, int node) {
        return true;
    }

    /** Prepares a new cluster for its first client. */
    void prepare(Layout at) {}

    /** Returns whether the product is Holdfast, with any settings. */
    boolean isHoldfast() {
        return this == HOLDFAST || this == TLS || this == AUTH || this == BEFORE || this == BASE || this == HTTP;
    }

    /** Returns whether a node is the leader. Always false if the comparison cannot find that out. */
    boolean leads(Layout at, int node) {
        return false;
    }

    /** Returns whether the comparison can find the leader, and restart it. */
    boolean hasFailover() {
        return this == HOLDFAST || this == ZOOKEEPER || this == ETCD;
    }

    boolean supports(Operation operation) {
        return switch (this) {
            case HOLDFAST, TLS, AUTH, BEFORE -> true;
            case BASE -> operation.base() != operation;
            case ZOOKEEPER ->
                !Set.of(BULK, TRANSFER, FOLLOWED, FANOUT, CACHED, MAP).contains(operation);
            case ETCD ->
                Set.of(
                                LOCK, ADD, PUT, READ, STALE, CONTENDED, TRANSFER, WATCHED, WATCH, WATCH100, FANOUT,
                                KEYED, RANDOM)
                        .contains(operation);
            case HAZELCAST ->
                Set.of(LOCK, SEMAPHORE, ADD, PUT, READ, QUEUE, BULK, CONTENDED).contains(operation);
            case REDIS -> operation == KEYED || HAZELCAST.supports(operation);
            case HTTP, GATEWAY -> operation == PUT || operation == READ;
            case JGROUPS -> operation == ADD;
        };
    }

    /** Returns why the product cannot run on this machine; empty if it can. */
    Optional<String> missing() {
        return switch (this) {
            case ETCD, GATEWAY -> missing("etcd", "etcd-server");
            case REDIS -> missing("redis-server", "redis-server");
            case BEFORE ->
                Files.exists(before().resolve("target/built-by-holdfast"))
                        ? Optional.empty()
                        : Optional.of("set BENCH_BEFORE to another checkout, and build that with bin/holdfast --help");
            default -> Optional.empty();
        };
    }

    /** Returns the command that writes one entry; empty if the product has no command line here. */
    List<String> commandLine(Layout at) {
        return switch (this) {
            case HOLDFAST, BEFORE ->
                List.of(
                        (this == BEFORE ? before() : ".") + "/bin/holdfast",
                        "set",
                        "settings",
                        "colour",
                        "red",
                        "--endpoints",
                        at.clientAddresses());
            case HTTP ->
                missing("curl", "curl").isPresent()
                        ? List.of()
                        : List.of(
                                "curl",
                                "-fsS",
                                "--noproxy",
                                "*",
                                "http://" + at.address(0, 2) + "/v1/dict/put",
                                "-H",
                                "Content-Type: application/json",
                                "-d",
                                "{\"name\":\"settings\",\"create\":{},\"key\":\"colour\",\"value\":\"red\"}");
            case ETCD, GATEWAY ->
                missing("etcdctl", "etcd-client").isPresent()
                        ? List.of()
                        : List.of("etcdctl", "put", "colour", "red", "--endpoints", at.clientAddresses());
            default -> List.of();
        };
    }

    private static Path before() {
        return Path.of(System.getenv().getOrDefault("BENCH_BEFORE", "/")).toAbsolutePath();
    }

    private static Optional<String> missing(String program, String debianPackage) {
        boolean isFound = Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
        return isFound
                ? Optional.empty()
                : Optional.of(program + " is not on the PATH; install Debian's package " + debianPackage);
    }

    ProcessBuilder driver(Layout at) {
        String main = "io.holdfast.bench." + driver;
        return switch (this) {
            case HTTP -> java(main, "holdfast", Layout.each(",", node -> at.address(node, 2)));
            case GATEWAY -> HTTP.java(main, "etcd", at.clientAddresses());
            default -> java(main, nodes == 1 ? at.address(0, 0) : at.clientAddresses());
        };
    }

    /** Returns the command of a JVM with the class path of this product. The working folder must be the checkout. */
    ProcessBuilder java(String... arguments) {
        Path bench = Path.of("bench").toAbsolutePath();
        Path target = bench.resolve(isHoldfast() ? "target" : "peers/" + this + "/target");
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx1g",
                "-Djava.net.preferIPv4Stack=true",
                "-Dlogback.configurationFile=" + bench.resolve("target/classes/logback.xml"),
                "-cp",
                target + "/classes:" + (this == BEFORE ? before() + "/chaos-tests/target/lib/*:" : "") + target
                        + "/lib/*"));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
