// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.TlsConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LogCapture;
import io.holdfast.server.tls.CertificateAuthority.Issued;
import io.holdfast.tls.CertificateNeeds;
import io.holdfast.tls.TlsContext;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the checks of a port's own files, at its start and at each reload. */
class OwnCertificatesTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final List<String> HOSTS = List.of("127.0.0.1");
    private static final String KEPT = "the former ones stay in use";
    private static final CertificateAuthority CA = new CertificateAuthority("trusted");

    private final PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final LogCapture log = new LogCapture("io.holdfast", Level.WARN);
    private final Instant now = Instant.now();
    private final Issued first = valid();
    private Path folder;
    private Path crl;
    private TlsConfig config;

    enum Flaw {
        EXPIRED("expired at"),
        NOT_YET_VALID("is not valid before"),
        REVOKED("is revoked"),
        WRONG_CA("is from the CA 'CN=foreign', which is not trusted"),
        WRONG_HOST("is not for the host 127.0.0.1"),
        WRONG_NODE("must have the name of the node, 'n1'"),
        ONLY_FOR_CLIENTS("lacks the extended key usage serverAuth");

        final String reason;

        Flaw(String reason) {
            this.reason = reason;
        }
    }

    @BeforeEach
    void write(@TempDir Path temporary) throws IOException {
        folder = temporary;
        crl = folder.resolve("crl.pem");
        config = new TlsConfig(
                folder.resolve("own.pem"),
                folder.resolve("own.key"),
                Optional.of(folder.resolve("ca.pem")),
                Optional.of(crl),
                TlsConfig.ClientCertificates.REQUIRED);
        CA.own().write(folder, "ca");
        CA.writeRevocations(crl, List.of());
        install(first);
    }

    @AfterEach
    void close() {
        log.close();
    }

    private static Issued valid() {
        return CA.issue("n1", HOSTS, DAY);
    }

    private Issued with(Flaw flaw) throws IOException {
        return switch (flaw) {
            case EXPIRED -> CA.issue("n1", HOSTS, now.minus(DAY), now.minus(HOUR));
            case NOT_YET_VALID -> CA.issue("n1", HOSTS, now.plus(HOUR), now.plus(DAY));
            case REVOKED -> revoke(valid());
            case WRONG_CA -> new CertificateAuthority("foreign").issue("n1", HOSTS, DAY);
            case WRONG_HOST -> CA.issue("n1", List.of("elsewhere.example.org"), DAY);
            case WRONG_NODE -> CA.issue("n1.example.org", HOSTS, DAY);
            case ONLY_FOR_CLIENTS -> CA.issue("n1", List.of(), DAY);
        };
    }

    private Issued revoke(Issued issued) throws IOException {
        CA.writeRevocations(crl, List.of(issued.certificate()));
        return issued;
    }

    private X509Certificate install(Issued issued) throws IOException {
        issued.write(folder, "own");
        return issued.certificate();
    }

    private TlsContext start(String port) {
        try (AuditLog audit = new AuditLog(Configs.of("tls", folder, 1).node("n1"), metrics)) {
            return new PortTls("n1", port, "127.0.0.1", config, audit, metrics).context();
        }
    }

    private TlsContext startAt(AtomicReference<Instant> time) {
        return new TlsContext(config.settings("n1"), new CertificateNeeds("", "", true, true, false), time::get);
    }

    /** Returns the certificate in use. The CAs of this test expire later. */
    private static X509Certificate inUse(TlsContext context) {
        return context.firstToExpire().orElseThrow();
    }

    /** Returns the flaws after a reload. A list that revokes the own certificate shows there. */
    private static String flaws(TlsContext context) {
        context.refresh();
        return context.flaws().toString();
    }

    @Test
    void goodFiles_causeNoWarning() throws IOException {
        TlsContext context = start("raft");

        assertThat(install(valid())).isEqualTo(inUse(context));
        assertThat(log.text()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void badCertificate_isNamedAtTheStart(Flaw flaw) throws IOException {
        install(with(flaw));
        TlsContext context = start("raft");

        assertThat(log.text()).contains("port=raft", flaw.reason);
        assertThat(install(valid())).isEqualTo(inUse(context));
    }

    @ParameterizedTest
    @EnumSource
    void badCertificate_doesNotReplaceAGoodOne(Flaw flaw) throws IOException {
        TlsContext context = start("raft");
        install(with(flaw));

        assertThat(inUse(context)).isEqualTo(first.certificate());
        assertThat(log.text()).contains(KEPT, flaw.reason);
        String once = log.text();
        context.refresh();
        assertThat(log.text()).isEqualTo(once);
        assertThat(install(valid())).isEqualTo(inUse(context));
    }

    @Test
    void flawOfBothCertificates_preventsNoRenewal() throws IOException {
        install(with(Flaw.WRONG_HOST));
        TlsContext context = start("client");

        X509Certificate renewed = install(with(Flaw.WRONG_HOST));
        assertThat(inUse(context)).isEqualTo(renewed);
        install(with(Flaw.EXPIRED));
        assertThat(inUse(context)).isEqualTo(renewed);
    }

    @Test
    void httpPort_takesACertificateOfAnyCaAndName() throws IOException {
        TlsContext context = start("http");

        assertThat(install(new CertificateAuthority("public").issue("console", HOSTS, DAY)))
                .isEqualTo(inUse(context));
    }

    @Test
    void certificateOfANewCa_isTakenWhenTheCaArrives() throws IOException {
        TlsContext context = start("raft");
        CertificateAuthority next = new CertificateAuthority("next");
        X509Certificate early = install(next.issue("n1", HOSTS, DAY));
        assertThat(inUse(context)).isEqualTo(first.certificate());

        next.own().write(folder, "ca");
        next.writeRevocations(crl, List.of());
        assertThat(inUse(context)).isEqualTo(early);
        assertThat(context.flaws()).isEmpty();
    }

    @Test
    void earlyCertificate_isTakenWhenItBecomesValid() throws IOException {
        AtomicReference<Instant> time = new AtomicReference<>(now);
        TlsContext context = startAt(time);
        X509Certificate early = install(with(Flaw.NOT_YET_VALID));
        assertThat(inUse(context)).isEqualTo(first.certificate());

        time.set(now.plus(HOUR.multipliedBy(2)));
        assertThat(inUse(context)).isEqualTo(early);
    }

    @Test
    void brokenKey_delaysNoRevocation_andABrokenListNoRenewal() throws IOException {
        TlsContext context = start("raft");
        Files.writeString(config.key(), "broken");
        revoke(first);
        assertThat(flaws(context)).contains("is revoked");

        Files.writeString(crl, "broken");
        assertThat(install(valid())).isEqualTo(inUse(context));
    }

    @Test
    void forgedList_preventsTheStart() throws IOException {
        new CertificateAuthority("trusted").writeRevocations(crl, List.of());

        assertThatThrownBy(() -> start("raft")).hasMessageContaining("does not have the signature of that CA");
    }

    @Test
    void badList_endsNoRevocation() throws IOException {
        revoke(first);
        TlsContext context = start("raft");

        new CertificateAuthority("trusted").writeRevocations(crl, List.of());
        assertThat(flaws(context)).contains("is revoked");
        new CertificateAuthority("foreign").writeRevocations(crl, List.of());
        assertThat(flaws(context)).contains("is revoked");
        CA.writeRevocations(crl, List.of(), now.minus(HOUR));
        assertThat(flaws(context)).contains("is revoked");
        assertThat(log.text()).contains("does not have the signature", "is missing in the new file", "expired at");

        CA.writeRevocations(crl, List.of());
        assertThat(flaws(context)).isEqualTo("[]");
    }

    @Test
    void expiredList_isReported_andStillApplies() throws IOException {
        CA.writeRevocations(crl, List.of(first.certificate()), now.minus(HOUR));
        start("raft");

        assertThat(log.text()).contains("the revocation list of 'CN=trusted' expired at", "is revoked");
        assertThat(metrics.scrape()).contains("holdfast_tls_crl_expiry_seconds{port=\"raft\"} -3");
    }

    @Test
    void listThatExpiresLater_isReportedThen() throws IOException {
        CA.writeRevocations(crl, List.of(), now.plus(HOUR));
        AtomicReference<Instant> time = new AtomicReference<>(now);
        TlsContext context = startAt(time);
        context.refresh();
        assertThat(log.text()).isEmpty();

        time.set(now.plus(HOUR.multipliedBy(2)));
        context.refresh();
        assertThat(log.text()).contains("the revocation list of 'CN=trusted' expired at");
    }

    @Test
    void listOfAnUnknownCa_isReported() throws IOException {
        new CertificateAuthority("foreign").writeRevocations(crl, List.of());
        start("raft");

        assertThat(log.text()).contains("the revocation list of 'CN=foreign' cannot be verified");
    }

    @Test
    void passwordFileOfTheNode_opensItsKey() throws Exception {
        char[] password = "a password".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("own", first.key(), password, new X509Certificate[] {first.certificate()});
        try (var out = Files.newOutputStream(folder.resolve("own.p12"))) {
            store.store(out, password);
        }
        Files.writeString(folder.resolve("n1.txt"), "\uFEFFa password\r\n");
        Path file = Files.writeString(folder.resolve("c.yaml"), """
                cluster: c
                nodes: {n1: {client: h:1, raft: h:2, http: h:3, data: d}}
                tls: {http: {certificate: own.p12, key: own.p12, ca: ca.pem, key-password-file: $node.txt}}
                """);
        config = ConfigReader.read(file).security().tls("http").orElseThrow();

        assertThat(inUse(start("http"))).isEqualTo(first.certificate());
    }
}
