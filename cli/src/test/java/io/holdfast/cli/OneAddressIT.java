// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.TlsOptions;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.node.LocalNodes;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.server.node.Polling;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.MemberView;
import io.holdfast.server.remote.TrialAccess;
import io.holdfast.server.tls.TrialCertificates;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The client and the command line have only the address of a TCP balancer, and log in with certificates. The advertised
 * addresses accept connections, but send nothing.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class OneAddressIT {
    private static final List<String> NAMES = List.of("n1", "n2", "n3");

    private final LocalNodes nodes = new LocalNodes();
    private final List<ServerSocket> silent = new ArrayList<>();
    private Path folder;
    private TrialCertificates certificates;
    private ClusterConfig config;
    private Balancer balancer;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        certificates = new TrialCertificates(folder.resolve("tls"));
        Path file = Files.writeString(folder.resolve("holdfast.yaml"), configuration());
        Instant now = Instant.now();
        certificates.create(
                ConfigReader.read(file).members(),
                TrialAccess.CLIENTS,
                now.minusSeconds(3_600),
                now.plusSeconds(3_600));
        config = ConfigReader.read(Files.writeString(file, certificates.yaml(), StandardOpenOption.APPEND));
        for (String name : NAMES) {
            nodes.start(config.forNode(name));
        }
        balancer = new Balancer(() -> port("n1"));
        try (ClusterConnection cluster =
                ClusterConnection.to(config, MemberConfig::client, TrialAccess.login(certificates, "root"))) {
            TrialAccess.enable(cluster);
        }
    }

    private String configuration() throws IOException {
        StringBuilder yaml = new StringBuilder(
                "cluster: outside\nsessions: {ttl: 60s, grace: 4s}\ndisk: {low: 64MiB, critical: 16MiB}\nnodes:\n");
        for (String name : NAMES) {
            silent.add(new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress()));
            int client = FreePorts.next().port();
            int raft = FreePorts.next().port();
            int http = FreePorts.next().port();
            String routes = NAMES.stream()
                    .filter(other -> !other.equals(name))
                    .map(other -> "%s: {client: 127.0.0.1:%d, raft: 127.0.0.1:%d}".formatted(other, client, raft))
                    .collect(Collectors.joining(", "));
            yaml.append("  %s: {client: {listen: 127.0.0.1:%d, advertise: 127.0.0.1:%d}, raft: 127.0.0.1:%d,"
                            .formatted(
                                    name, client, silent.get(silent.size() - 1).getLocalPort(), raft))
                    .append(" http: 127.0.0.1:%d, data: %s, routes: {%s}}\n".formatted(http, name, routes));
        }
        return yaml.toString();
    }

    @BeforeEach
    void leadToOneFollower() throws NodeStartException {
        for (String name : NAMES) {
            if (nodes.node(name) == null) {
                nodes.start(config.forNode(name));
            }
        }
        await(() -> NAMES.stream().map(nodes::notReady).allMatch(String::isEmpty));
        int follower = port(NAMES.get((NAMES.indexOf(leader()) + 1) % NAMES.size()));
        balancer.choose(() -> follower);
    }

    @AfterAll
    void stop() throws IOException {
        balancer.close();
        nodes.close();
        for (ServerSocket socket : silent) {
            socket.close();
        }
    }

    private int port(String node) {
        return config.requireMember(node).client().port();
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Polling.within(Duration.ofMinutes(2), condition::getAsBoolean))
                .isTrue();
    }

    private String leader() {
        List<String> serving = new ArrayList<>();
        await(() -> serving.addAll(nodes.serving()));
        return serving.get(0);
    }

    private HoldfastClient connect() {
        return HoldfastClient.builder()
                .addresses(balancer.address())
                .tls(TlsOptions.trusting(certificates.ca())
                        .withCertificate(certificates.certificate("app"), certificates.key("app")))
                .connect();
    }

    /** Runs a command, and returns its exit code, a space and its output. */
    private String run(String line) {
        StringWriter output = new StringWriter();
        Stream<Object> options = Stream.of(
                "--endpoints",
                balancer.address(),
                "--ca",
                certificates.ca(),
                "--cert",
                certificates.certificate("root"),
                "--key",
                certificates.key("root"));
        int code = HoldfastCommand.commandLine(line.split(" ", 2)[0])
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true))
                .execute(Stream.concat(Stream.of(line.split(" ")), options.map(String::valueOf))
                        .toArray(String[]::new));
        return (code + " " + output).strip();
    }

    @Test
    void client_keepsItsLock_acrossACutAndAFailover() throws InterruptedException {
        try (HoldfastClient client = connect()) {
            var held = client.lock("job").acquire();
            var event = client.event("e");
            balancer.cut();
            event.set();
            nodes.stop(leader());
            event.clear();
            await(() -> !event.isSetStale().value());
            held.release();
        }
    }

    @Test
    void slowAttemptAfterACut_isRepeated_beforeAnyUnreachableAddress() throws Exception {
        int leader = port(leader());
        balancer.choose(() -> leader);
        try (ServerSocket stalled = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                HoldfastClient client = connect()) {
            var held = client.lock("stalled").acquire();
            Balancer.Link session = bothLinks().get(0);
            AtomicInteger attempts = new AtomicInteger();
            AtomicInteger detours = new AtomicInteger(-1);
            balancer.choose(() -> {
                int attempt = attempts.incrementAndGet();
                if (attempt <= 2) {
                    detours.set(takeSilentConnections());
                }
                return attempt == 1 ? stalled.getLocalPort() : leader;
            });
            session.close();
            held.release();
            assertThat(attempts).hasValueGreaterThan(1);
            assertThat(detours).hasValue(0);
        }
    }

    @Test
    void client_keepsItsLock_ifTheHandshakesTogetherExceedTheLimitOfHello() throws InterruptedException {
        try (HoldfastClient client = connect()) {
            var held = client.lock("distant").acquire();
            balancer.handshakeNanos = TimeUnit.MILLISECONDS.toNanos(260);

            balancer.cut();

            assertThatCode(held::release).doesNotThrowAnyException();
        } finally {
            balancer.handshakeNanos = 0;
        }
    }

    /** Returns the number of connections to the advertised addresses since the last call. */
    private int takeSilentConnections() {
        int count = 0;
        for (ServerSocket socket : silent) {
            try {
                socket.setSoTimeout(1);
                for (; ; count++) { // the backlog bounds them
                    socket.accept().close();
                }
            } catch (SocketTimeoutException e) {
                // No connection is left.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return count;
    }

    @Test
    void status_waitsForSlowRelays() {
        balancer.relayNanos = TimeUnit.SECONDS.toNanos(2);
        try {
            assertThat(run("status")).startsWith("0 ").doesNotContain("UNREACHABLE");
        } finally {
            balancer.relayNanos = 0;
        }
    }

    @Test
    void commandWithTheConfiguration_needsNoAdvertisedAddress() {
        try (ClusterConnection cluster = ClusterConnection.to(config, TrialAccess.login(certificates, "root"))) {
            await(() -> cluster.views().stream().filter(MemberView::ready).count() == NAMES.size());
        }
    }

    @Test
    void commands_reachEachNode() {
        assertThat(run("hash")).startsWith("0 ").contains(NAMES);
        assertThat(run("user list")).startsWith("0 ").contains("app");
    }

    @Test
    @Tag("nightly")
    void commands_work_whileTheBalancerAlsoChoosesANodeThatIsDown() {
        String down = NAMES.get((NAMES.indexOf(leader()) + 1) % NAMES.size());
        nodes.stop(down);
        AtomicInteger turn = new AtomicInteger(NAMES.indexOf(down));
        balancer.choose(() -> port(NAMES.get(turn.getAndIncrement() % NAMES.size())));

        assertThat(run("status")).startsWith("0 ").contains("2 of 3 voters are ready");
        assertThat(run("snapshot " + leader())).startsWith("0 ");
        assertThat(run("backup " + folder.resolve("state.backup"))).startsWith("0 ");
        assertThat(run("leader transfer")).startsWith("0 ");
        assertThat(run("set greeting 1")).startsWith("0");
    }

    /** Returns the connections of the session and of the keep-alives. */
    private List<Balancer.Link> bothLinks() {
        AtomicReference<List<Balancer.Link>> links = new AtomicReference<>();
        await(() -> links.updateAndGet(before -> balancer.links()).size() == 2);
        return links.get();
    }

    @Test
    void droppedRequests_endTheConnection_longBeforeThePingsOfGrpc() throws Exception {
        try (HoldfastClient client = connect()) {
            var held = client.lock("dropped").acquire();
            bothLinks().get(0).dropsRequests = true;
            held.releaseAsync().get(20, TimeUnit.SECONDS);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @Tag("nightly")
    void idleConnectionThatIsDropped_isReplaced(int which) throws InterruptedException {
        try (HoldfastClient client = connect()) {
            var held = client.lock("idle").acquire();
            List<Balancer.Link> links = bothLinks();
            links.get(which).dropsAnswers = true;
            // Less time than the pings of gRPC need.
            Polling.within(Duration.ofSeconds(20), () -> !balancer.links().contains(links.get(which)));
            assertThat(balancer.links()).doesNotContain(links.get(which)).containsAll(links.subList(0, which));
            held.release();
        }
    }

    @Test
    @Tag("nightly")
    void requestThatTakesLongerThanTheGracePeriod_keepsItsConnection() {
        try (HoldfastClient client = connect()) {
            var dict = client.dict("slow", String.class, String.class);
            await(() -> balancer.links().size() == 1); // the session rests
            Balancer.Link session = balancer.links().get(0);
            session.requestNanos = TimeUnit.MILLISECONDS.toNanos(200);
            dict.put("large", "x".repeat(250 << 10));
            assertThat(balancer.links()).contains(session);
        }
    }
}
