// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.tls;

import static io.holdfast.server.fixture.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.TlsConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.LogCapture;
import io.holdfast.server.node.Node;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.tls.TlsContext;
import io.holdfast.tls.TlsSettings;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Presents bad certificates from both ends of each port of a real node, and reads the reason at both ends. */
@Timeout(120)
@Tag("slow")
class TlsFailuresTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final List<String> HOSTS = List.of("127.0.0.1");
    private static final List<String> PORTS = List.of("client", "raft", "http");
    private static final CertificateAuthority CA = new CertificateAuthority("trusted");
    private static final List<X509Certificate> REVOKED = new ArrayList<>();

    @TempDir
    private static Path folder;

    private static LocalCluster cluster;

    enum Flaw {
        EXPIRED("expired at"),
        NOT_YET_VALID("is not valid before"),
        WRONG_CA("is from the CA 'CN=foreign', which is not trusted"),
        REVOKED("is revoked"),
        WRONG_HOST("is not for the host 127.0.0.1"),
        MISSING("it sent no certificate");

        final String reason;

        Flaw(String reason) {
            this.reason = reason;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        CA.own().write(folder, "ca");
        CA.writeRevocations(folder.resolve("crl.pem"), List.of());
        Map<String, TlsConfig> ports = new TreeMap<>();
        for (String port : PORTS) {
            valid().write(folder, port);
            ports.put(
                    port,
                    new TlsConfig(
                            folder.resolve(port + ".pem"),
                            folder.resolve(port + ".key"),
                            Optional.of(folder.resolve("ca.pem")),
                            Optional.of(folder.resolve("crl.pem")),
                            TlsConfig.ClientCertificates.REQUIRED));
        }
        cluster = new LocalCluster(Configs.of("tls", folder, 1).tls(ports))
                .startAll()
                .awaitReady();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void restore() throws IOException {
        for (String port : PORTS) {
            valid().write(folder, port);
        }
    }

    private static CertificateAuthority.Issued valid() {
        return CA.issue("n1", HOSTS, DAY);
    }

    private static CertificateAuthority.Issued with(Flaw flaw) throws IOException {
        Instant now = Instant.now();
        return switch (flaw) {
            case EXPIRED -> CA.issue("n1", HOSTS, now.minus(DAY), now.minusSeconds(60));
            case NOT_YET_VALID -> CA.issue("n1", HOSTS, now.plusSeconds(3_600), now.plus(DAY));
            case WRONG_CA -> new CertificateAuthority("foreign").issue("n1", HOSTS, DAY);
            case WRONG_HOST -> CA.issue("n1", List.of("elsewhere.example.org"), DAY);
            case REVOKED -> revoke(valid());
            case MISSING -> null;
        };
    }

    private static CertificateAuthority.Issued revoke(CertificateAuthority.Issued issued) throws IOException {
        REVOKED.add(issued.certificate());
        CA.writeRevocations(folder.resolve("crl.pem"), REVOKED);
        return issued;
    }

    private static TlsSettings caller(CertificateAuthority.Issued own) throws IOException {
        TlsSettings settings =
                TlsSettings.SYSTEM.trusting(folder.resolve("ca.pem")).withRevocations(folder.resolve("crl.pem"));
        if (own == null) {
            return settings;
        }
        own.write(folder, "caller");
        return settings.withCertificate(folder.resolve("caller.pem"), folder.resolve("caller.key"));
    }

    private static Stream<Arguments> flaws(Flaw except) {
        return PORTS.stream()
                .flatMap(port ->
                        Stream.of(Flaw.values()).filter(flaw -> flaw != except).map(flaw -> Arguments.of(port, flaw)));
    }

    static Stream<Arguments> ofCallers() {
        return flaws(Flaw.WRONG_HOST);
    }

    static Stream<Arguments> ofNodes() {
        return flaws(Flaw.MISSING);
    }

    @ParameterizedTest
    @MethodSource("ofCallers")
    void badCertificateOfACaller_isNamedAtBothEnds(String port, Flaw flaw) throws Exception {
        String seen = refusals();

        assertThat(call(port, caller(with(flaw)))).contains("the peer refused this end", flaw.reason);
        awaitRefusal(seen, port, "this end refused the peer", flaw.reason);
    }

    @ParameterizedTest
    @MethodSource("ofNodes")
    void badCertificateOfANode_isNamedAtBothEnds(String port, Flaw flaw) throws Exception {
        // A node takes a bad certificate only if its former one is not valid either.
        REVOKED.add(served(port));
        CA.writeRevocations(folder.resolve("crl.pem"), REVOKED);
        String seen = refusals();
        with(flaw).write(folder, port);

        TlsSettings caller = caller(valid());

        assertThat(port.equals("raft") ? connectAsNode() : call(port, caller))
                .contains("this end refused the peer", flaw.reason);
        awaitRefusal(seen, port, "the peer refused this end", flaw.reason);
    }

    @ParameterizedTest
    @FieldSource("PORTS")
    void rotatedCertificate_isUsedOnlyWithItsKey(String port) throws Exception {
        CertificateAuthority.Issued next = valid();
        Path ofCaller = folder.resolve("caller.crl"); // only the caller refuses the next one, which tells them apart
        CA.writeRevocations(ofCaller, List.of(next.certificate()));
        TlsSettings caller = caller(valid()).withRevocations(ofCaller);
        assertThat(call(port, caller)).isEmpty();

        CertificateAuthority.writeCertificates(folder.resolve(port + ".pem"), List.of(next.certificate()));
        assertThat(call(port, caller)).as("with the former key").isEmpty();
        next.write(folder, port);
        assertThat(call(port, caller)).contains(Flaw.REVOKED.reason);
    }

    /** The context of the caller has no revocations and is not refreshed, so it resumes its TLS session. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "http"})
    void resumedSession_doesNotOutlastARevocation(String port) throws Exception {
        CertificateAuthority.Issued own = valid();
        TlsContext context = new TlsContext(caller(own));
        context.jdk().getClientSessionContext().setSessionTimeout(600);
        assertThat(exchange(port, context, TlsContext.PROTOCOLS)).isEmpty();
        String seen = refusals();
        revoke(own);

        assertThat(exchange(port, context, TlsContext.PROTOCOLS)).isNotEmpty();
        awaitRefusal(seen, port, Flaw.REVOKED.reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "http"})
    void tls12_isAccepted(String port) throws Exception {
        assertThat(exchange(port, new TlsContext(caller(valid())), List.of("TLSv1.2")))
                .isEmpty();
    }

    /** The JDK does not send TLS 1.1 any more, so the test writes its ClientHello. */
    @ParameterizedTest
    @CsvSource({
        "160302002d0100002903020000000000000000000000000000000000000000000000000000000000000000000002002f0100, TLSv1.1",
        "474554202f20485454502f312e310d0a0d0a, does not use TLS"
    })
    void olderProtocols_areRefused(String hex, String reason) throws Exception {
        for (String port : PORTS) {
            String seen = refusals();
            try (Socket socket =
                    new Socket(InetAddress.getLoopbackAddress(), address(port).port())) {
                socket.getOutputStream().write(HexFormat.of().parseHex(hex));
                awaitRefusal(seen, port, reason);
            }
        }
    }

    @Test
    void raftCertificateOfAnotherName_cannotSpeakForANode() throws Exception {
        TlsContext billing = new TlsContext(caller(CA.issue("billing", HOSTS, DAY)));
        try (LogCapture log = new LogCapture(PortTls.class.getName(), Level.WARN)) {
            assertThat(exchange("raft", billing, TlsContext.PROTOCOLS)).contains("must have its name 'n1'");
            assertThat(log.text()).contains("must have its name 'n1'");
        }
    }

    @Test
    void raftCertificateOfAnotherProgram_cannotSpeakForItself() throws Exception {
        TlsContext context = new TlsContext(caller(CA.issue("n9", HOSTS, DAY)));
        try (Socket socket = context.jdk()
                .getSocketFactory()
                .createSocket(InetAddress.getLoopbackAddress(), address("raft").port())) {
            socket.getOutputStream().write(HexFormat.of().parseHex("484652310600000006" + "0a046e397e31")); // from n9~1
            byte[] answer = new byte[1_000];
            assertThat(new String(answer, 0, socket.getInputStream().read(answer), UTF_8))
                    .contains("'n9' is no member");
        }
    }

    @Test
    void missingFile_preventsTheStart() {
        TlsConfig missing = new TlsConfig(
                folder.resolve("no.pem"),
                folder.resolve("no.key"),
                Optional.empty(),
                Optional.empty(),
                TlsConfig.ClientCertificates.NONE);
        NodeConfig config = Configs.of("tls", folder.resolve("other"), 1)
                .tls(Map.of("http", missing))
                .node("n1");

        assertThatThrownBy(() -> Node.start(config)).hasMessageContainingAll("tls.http", "no.pem cannot be read");
    }

    private static Endpoint address(String port) {
        MemberConfig node = cluster.configs().member("n1");
        return Map.of("client", node.client(), "raft", node.raft(), "http", node.http())
                .get(port);
    }

    /** Returns the certificate that a port presents now. */
    private static X509Certificate served(String port) throws IOException {
        SSLSocketFactory sockets = new TlsContext(caller(valid())).jdk().getSocketFactory();
        try (SSLSocket socket =
                (SSLSocket) sockets.createSocket("127.0.0.1", address(port).port())) {
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    /** Sends one request, and returns the reason of its failure; empty if it was answered. */
    private static String call(String port, TlsSettings settings) throws IOException {
        if (!port.equals("client")) {
            return exchange(port, new TlsContext(settings), TlsContext.PROTOCOLS);
        }
        try (ClusterConnection admin =
                ClusterConnection.to(List.of(address(port)), new AdminLogin(Optional.of(settings), ""))) {
            return admin.views().get(0).problem();
        }
    }

    /** Connects to the Raft port as another node does, and returns what that node logs. */
    private static String connectAsNode() throws IOException {
        NodeConfig config = cluster.configs().node("n1");
        TlsConfig own = config.security().tls("http").orElseThrow();
        MeterRegistry metrics = new SimpleMeterRegistry();
        try (AuditLog audit = new AuditLog(config, metrics);
                LogCapture log = new LogCapture(PortTls.class.getName(), Level.WARN);
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(), address("raft").port())) {
            PortTls tls = new PortTls("n1", "raft", "127.0.0.1", own, audit, metrics);
            tls.callFailed(address("raft"), catchThrowable(() -> tls.connect(socket, address("raft"))));
            return log.text();
        }
    }

    private static String exchange(String port, TlsContext context, List<String> protocols) throws IOException {
        try (Socket plain =
                new Socket(InetAddress.getLoopbackAddress(), address(port).port())) {
            SSLSocket socket = (SSLSocket)
                    context.jdk().getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), false);
            SSLParameters parameters = new SSLParameters(null, protocols.toArray(String[]::new));
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            // For Raft: a request for the term from n1~1. Its refusal names the receiver only if the sender is
            // accepted.
            socket.getOutputStream()
                    .write(
                            port.equals("http")
                                    ? "GET /health/live HTTP/1.1\r\n\r\n".getBytes(UTF_8)
                                    : HexFormat.of().parseHex("484652310600000006" + "0a046e317e31"));
            byte[] buffer = new byte[1_000];
            String answer =
                    new String(buffer, 0, Math.max(0, socket.getInputStream().read(buffer)), UTF_8);
            return answer.contains("200 OK") || answer.contains("but this node is n1~") ? "" : "answer: " + answer;
        } catch (IOException e) {
            return context.explain(e, "").orElse(e.toString());
        }
    }

    private static String refusals() throws IOException {
        Path file = folder.resolve("n1/audit/refusals.0.log");
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private static void awaitRefusal(String seen, String port, String... texts) throws IOException {
        try {
            eventually(
                    "the node names the reason",
                    Duration.ofSeconds(15),
                    () -> refusals()
                            .substring(seen.length())
                            .lines()
                            .anyMatch(line -> line.contains("the " + port + " port")
                                    && Stream.of(texts).allMatch(line::contains)));
        } catch (AssertionError e) {
            throw new AssertionError(
                    "no " + List.of(texts) + " in: " + refusals().substring(seen.length()), e);
        }
    }
}
