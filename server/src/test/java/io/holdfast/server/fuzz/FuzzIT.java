// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.fuzz;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import com.sun.management.UnixOperatingSystemMXBean;
import io.grpc.ManagedChannel;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.IdentifyRequest;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NewToken;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.config.TlsConfig;
import io.holdfast.server.fixture.LogCapture;
import io.holdfast.server.fixture.RawStream;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.fixture.SecureNode;
import io.holdfast.server.remote.TrialAccess;
import io.holdfast.server.tls.TrialCertificates;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Fuzzes all ports of a node with authentication, while a session of another user adds to a counter. Only the client
 * port has TLS, so that the input reaches the parsers of the other two. Options: {@code -Dinputs=1000000 -Dseed=7}.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS)
@Tag("nightly")
class FuzzIT {
    private static final long INPUTS = Long.getLong("inputs", 100_000);
    private static final long SEED = Long.getLong("seed", 1);

    private final Map<String, Long> sent = new TreeMap<>();

    private record Usage(long heapBytes, long descriptors, int threads) {
        static Usage now() {
            ManagementFactory.getMemoryMXBean().gc();
            return new Usage(
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
                    ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                            .getOpenFileDescriptorCount(),
                    ManagementFactory.getThreadMXBean().getThreadCount());
        }
    }

    @Test
    void node_servesOthers_andLeaksNothing(@TempDir Path folder) throws Exception {
        Map<String, TlsConfig> tls = Map.of(
                "client", new TrialCertificates(folder.resolve("tls")).config().get("client"));
        try (SecureNode node = new SecureNode(
                        folder, configs -> configs.tls(tls).leases(Duration.ofSeconds(20), Duration.ofMillis(500)));
                LogCapture errors = new LogCapture("io.holdfast", Level.ERROR);
                LogCapture leaks = new LogCapture("io.grpc.netty.shaded.io.netty.util", Level.ERROR)) {
            TrialAccess.enable(node.root);
            Usage before = Usage.now();

            try {
                fuzz(node);
            } finally {
                System.err.print(errors.text());
            }

            eventually(
                    "the sessions have ended",
                    Duration.ofMinutes(6),
                    () -> node.root.views().get(0).status().orElseThrow().getSessions() == 0);
            Usage after = Usage.now();
            System.out.println("seed " + SEED + ": " + sent + ", from " + before + " to " + after);
            assertThat(node.cluster.fatalErrors()).isEmpty();
            assertThat(errors.text() + leaks.text()).isEmpty();
            assertThat(after.heapBytes() - before.heapBytes()).isLessThan(128L << 20);
            assertThat(after.descriptors() - before.descriptors()).isLessThan(100);
            assertThat(after.threads() - before.threads()).isLessThan(100);
        }
    }

    private void fuzz(SecureNode node) throws Exception {
        Mutations mutations = new Mutations(new Random(SEED));
        SocketFuzzer sockets = new SocketFuzzer(node, mutations);
        NewToken.Builder token = NewToken.newBuilder().setUser("root").setTtlMillis(86_400_000);
        String authorization = Credentials.bearer(
                node.change(AccessChange.newBuilder().setAddToken(token)).getToken());
        byte[] clientHello = clientHello(node);
        RaftFrames raft = new RaftFrames(identity(node), mutations);
        sockets.requireReply(raft);
        try (ClientPortFuzzer clients = new ClientPortFuzzer(node, mutations);
                RawStream bystander = node.stream(node.login("root"))) {
            bystander.send(RawStream.hello().setTtlMillis(300_000));
            assertThat(bystander.next().hasWelcome()).isTrue();
            long counter = bystander
                    .call(Requests.openValue(1, "bystander"))
                    .getDone()
                    .getOpened()
                    .getObject();
            for (long round = 1;
                    sent.values().stream().mapToLong(count -> count).sum() < INPUTS;
                    round++) {
                count("requests", clients.sendRequests());
                count("calls", clients.sendCalls());
                count("handshakes", sockets.sendHandshakes(clientHello));
                count("http", sockets.sendHttp(authorization) + sockets.sendHttp(authorization));
                for (int i = 0; i < 60; i++) {
                    count("raft", sockets.sendRaft(raft));
                }
                bystander.keepAlive(round);
                assertThat(bystander.next().hasKeepAlive()).isTrue();
                assertThat(bystander
                                .call(Requests.add(round + 1, counter, 1))
                                .getDone()
                                .getValue()
                                .getValue()
                                .getInteger())
                        .isEqualTo(round);
            }
            assertThat(clients.faults).as("internal errors").isZero();
            assertThat(clients.done).as("commands that took effect").isGreaterThan(sent.get("requests") / 20);
        }
    }

    private static Identity identity(SecureNode node) {
        ManagedChannel channel = node.channel(node.login("root"));
        try {
            return AdminGrpc.newBlockingStub(channel).identify(IdentifyRequest.getDefaultInstance());
        } finally {
            channel.shutdownNow();
        }
    }

    private void count(String kind, long inputs) {
        sent.merge(kind, inputs, Long::sum);
    }

    private static byte[] clientHello(SecureNode node) throws SSLException {
        SSLEngine engine = node.anonymous().context().orElseThrow().jdk().createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(1 << 16);
        engine.wrap(ByteBuffer.allocate(0), hello);
        return Arrays.copyOf(hello.array(), hello.position());
    }
}
