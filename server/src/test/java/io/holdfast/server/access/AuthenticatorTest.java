// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.Token;
import io.holdfast.protocol.v1.User;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.tls.CertificateAuthority;
import io.holdfast.statemachine.access.Policy;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class AuthenticatorTest {
    private static final String PASSWORD = "correct: horse é";
    private static final String HASH = Passwords.hash(PASSWORD);

    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private final AtomicLong millis = new AtomicLong(1_000);
    private final AccessRules.Builder rules = AccessRules.newBuilder()
            .setEnabled(true)
            .addUsers(User.newBuilder().setId(1).setName("root").setPasswordHash(HASH))
            .addUsers(User.newBuilder()
                    .setId(2)
                    .setName("ann")
                    .setPasswordHash(HASH)
                    .addCertificates("DNS=ann.example.org"))
            .addTokens(Token.newBuilder()
                    .setId(3)
                    .setUser("ann")
                    .setDigest(Tokens.digest("hft_a"))
                    .setExpiresMillis(2_000));
    private MemberConfig node;
    private AuditLog audit;
    private Authenticator authenticator;

    @BeforeEach
    void create(@TempDir Path folder) {
        NodeConfig config = Configs.of("a", folder, 1).node("n1");
        node = config.self();
        audit = new AuditLog(config, metrics);
        authenticator = new Authenticator(
                node, audit, metrics, () -> Instant.ofEpochMilli(millis.get()), () -> millis.get() * 1_000_000);
    }

    @AfterEach
    void close() {
        authenticator.close();
        audit.close();
    }

    private Policy policy() {
        return new Policy(rules.build());
    }

    private CompletableFuture<Login> login(String header, String address) {
        return authenticator.authenticate(new Credentials(header, null, address), policy());
    }

    private String result(String header, String address) {
        return login(header, address)
                .handle((login, failure) -> failure == null
                        ? login.name()
                        : LoginException.of(failure).detail())
                .join();
    }

    @Test
    void hashes_areSalted() {
        assertThat(Passwords.hash(PASSWORD))
                .startsWith("$argon2id$v=19$m=19456,t=2,p=1$")
                .isNotEqualTo(HASH);
    }

    @Test
    void wrongUserAndWrongPassword_haveTheSameAnswer_andAreCounted() {
        assertThat(result(Credentials.basic("ann", PASSWORD), "a")).isEqualTo("ann");
        assertThat(result(Credentials.basic("ann", "wrong"), "a"))
                .isEqualTo(result(Credentials.basic("bob", PASSWORD), "a"))
                .contains("is wrong");
        assertThat(result("Basic %%%", "a")).contains("Base64");
        assertThat(result("", "a")).contains("needs authentication");
        assertThat(metrics.get("holdfast.authentication.failures").counter().count())
                .isEqualTo(4);
    }

    @Test
    void addressThatFillsTheQueueOfChecks_leavesRoomForOthers() {
        CompletableFuture<Boolean> busy = new CompletableFuture<>();
        CompletableFuture<Boolean> gate = new CompletableFuture<>();
        try (PasswordChecks checks = new PasswordChecks("n1", () -> 0)) {
            var _ = checks.run("attacker", () -> busy.complete(true) && gate.join());
            busy.join();
            for (int i = 0; i < PasswordChecks.QUEUED; i++) {
                var _ = checks.run("attacker", () -> false);
            }

            assertThatThrownBy(() -> checks.run("attacker", () -> false)).hasMessageContaining("too many passwords");
            CompletableFuture<Boolean> other = checks.run("other", () -> true);
            gate.complete(true);
            assertThat(other.join()).isTrue();
            assertThat(checks.run("attacker", () -> true).join()).isTrue();
        } finally {
            gate.complete(true);
        }
    }

    @Test
    void guessing_isLimitedForOneUserAndAddress() {
        String right = Credentials.basic("ann", PASSWORD);
        assertThat(result(right, "other")).isEqualTo("ann");
        List<CompletableFuture<Login>> guesses = IntStream.range(0, PasswordChecks.FAILURES)
                .mapToObj(i -> login(Credentials.basic("ann", "guess " + i), "attacker"))
                .toList();

        assertThat(result(right, "attacker")).contains("Too many");
        assertThat(result(right, "other")).isEqualTo("ann");
        assertThat(result(Credentials.basic("root", PASSWORD), "attacker")).isEqualTo("root");
        millis.addAndGet(1_100);
        assertThat(result(right, "attacker")).isEqualTo("ann");
        guesses.forEach(guess -> assertThatThrownBy(guess::join).hasMessageContaining("is wrong"));
    }

    @Test
    void token_endsWithItsExpiryOrRevocation() {
        Login login = login(Credentials.bearer("hft_a"), "a").join();

        assertThat(login.isValid(policy())).isTrue();
        assertThat(login.isValid(new Policy(rules.clone().clearTokens().build())))
                .isFalse();
        millis.set(2_000);
        assertThat(login.isValid(policy())).isFalse();
        assertThat(result(Credentials.bearer("hft_a"), "a")).contains("token 3 expired");
    }

    @Test
    void newPassword_endsLoginsWithTheOldOne() {
        Login login = login(Credentials.basic("ann", PASSWORD), "a").join();
        rules.getUsersBuilder(1).setPasswordHash(Passwords.hash("another one"));

        assertThat(login.isValid(policy())).isFalse();
        assertThat(result(Credentials.basic("ann", PASSWORD), "a")).contains("is wrong");
    }

    @Test
    void certificate_standsOnlyForAUserThatListsItsName() {
        CertificateAuthority ca = new CertificateAuthority("ca");
        X509Certificate listed =
                ca.issue("x", List.of("ann.example.org"), Duration.ofDays(1)).certificate();
        X509Certificate namesake =
                ca.issue("root", List.of(), Duration.ofDays(1)).certificate();

        assertThat(authenticator
                        .authenticate(new Credentials("", listed, "a"), policy())
                        .join()
                        .name())
                .isEqualTo("ann");
        assertThatThrownBy(authenticator.authenticate(new Credentials("", namesake, "a"), policy())::join)
                .hasMessageContaining("[CN=root]");
    }

    @Test
    void certificate_endsWithItsExpiry_onAnOpenConnection() {
        X509Certificate certificate = new CertificateAuthority("ca")
                .issue("x", List.of("ann.example.org"), Duration.ofDays(1))
                .certificate();
        Credentials credentials = new Credentials("", certificate, "a");
        Login login = authenticator.authenticate(credentials, policy()).join();
        millis.set(certificate.getNotAfter().toInstant().toEpochMilli() + 1);

        assertThat(login.isValid(policy())).isFalse();
        assertThatThrownBy(authenticator.authenticate(credentials, policy())::join)
                .hasMessageContaining("expired");
    }

    @Test
    void recoveryToken_needsItsFile() throws IOException {
        RecoveryToken token = new RecoveryToken();
        assertThat(result(token.authorization(), "a")).contains("is wrong");
        token.install(Files.createDirectories(node.data()));
        assertThat(result(token.authorization(), "a")).isEqualTo("root");
        assertThat(result(new RecoveryToken().authorization(), "a")).contains("is wrong");
        token.close();
        assertThat(result(token.authorization(), "a")).contains("is wrong");
    }

    @Test
    void recoveryToken_endsAfterFiveMinutesOrARestart_whateverTheTimeOfItsFile() throws IOException {
        RecoveryToken token = new RecoveryToken();
        token.install(Files.createDirectories(node.data()));
        Files.setLastModifiedTime(node.data().resolve("recovery-token"), FileTime.fromMillis(0));
        assertThat(result(token.authorization(), "a")).isEqualTo("root");
        millis.addAndGet(299_999);
        assertThat(result(token.authorization(), "a")).isEqualTo("root");
        millis.incrementAndGet();
        assertThat(result(token.authorization(), "a")).contains("is wrong");

        authenticator.close();
        authenticator = new Authenticator(node, audit, metrics);
        assertThat(result(token.authorization(), "a")).contains("is wrong");
    }

    @Test
    void wrongCredentials_countAsNone_untilAuthenticationIsEnabled() {
        rules.setEnabled(false);

        assertThat(result(Credentials.basic("bob", PASSWORD), "a")).isEmpty();
    }
}
