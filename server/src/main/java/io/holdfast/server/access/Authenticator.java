// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.protocol.v1.Token;
import io.holdfast.protocol.v1.User;
import io.holdfast.protocol.v1.UserChange;
import io.holdfast.server.audit.AuditEvent;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.tls.Certificates;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the user for credentials. A header takes precedence over a certificate. While authentication is not enabled,
 * wrong credentials count as none, so that clients can have theirs before their users exist.
 *
 * <p>Safe for any thread. No method blocks.
 */
public final class Authenticator implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Authenticator.class);

    /** Minimum time of a failed attempt. It also hides whether a password was hashed. */
    private static final long FAILURE_MILLIS = 300;

    private static final String WRONG_PASSWORD = "The user or the password is wrong.";
    private static final String WRONG_TOKEN = "The token is wrong, or was revoked.";

    private final RecoveryToken.Verifier recovery;
    private final AuditLog audit;
    private final InstantSource clock;
    private final PasswordChecks passwords;
    private final Counter failures;

    /** Creates the authenticator of a node. */
    public Authenticator(MemberConfig node, AuditLog audit, MeterRegistry metrics) {
        this(node, audit, metrics, InstantSource.system(), System::nanoTime);
    }

    Authenticator(
            MemberConfig node, AuditLog audit, MeterRegistry metrics, InstantSource clock, LongSupplier nanoTime) {
        this.recovery = new RecoveryToken.Verifier(node.data(), nanoTime);
        this.audit = audit;
        this.clock = clock;
        this.passwords = new PasswordChecks(node.name(), nanoTime);
        this.failures = Counter.builder("holdfast.authentication.failures")
                .description("Attempts with missing or wrong credentials")
                .register(metrics);
    }

    /** Returns the caller. The future fails with a {@link LoginException}, after a delay. */
    public CompletableFuture<Login> authenticate(Credentials credentials, Policy policy) {
        if (!policy.isEnabled() && policy.rules().getUsersCount() == 0) {
            return CompletableFuture.completedFuture(Login.anonymous(credentials.address()));
        }
        long begun = System.nanoTime();
        CompletableFuture<Login> login;
        try {
            login = check(credentials, policy);
        } catch (LoginException e) {
            login = CompletableFuture.failedFuture(e);
        }
        return login.exceptionallyCompose(failure -> failed(credentials, policy, failure, begun));
    }

    private CompletableFuture<Login> failed(Credentials credentials, Policy policy, Throwable failure, long begun) {
        if (!(failure instanceof LoginException || failure.getCause() instanceof LoginException)) {
            LOG.error("authentication failed unexpectedly address={}", credentials.address(), failure);
        }
        LoginException refusal = LoginException.of(failure);
        if (!policy.isEnabled() && !refusal.isTemporary()) {
            return CompletableFuture.completedFuture(Login.anonymous(credentials.address()));
        }
        failures.increment();
        // Only the name of an existing user is logged: another name may be a password in the wrong field.
        String user = basic(credentials)
                .map(pair -> policy.user(pair.getKey()))
                .map(User::getName)
                .orElse("");
        audit.recordFailedLogin(user, credentials.address(), refusal.detail());
        long delay = TimeUnit.MILLISECONDS.toNanos(FAILURE_MILLIS) - (System.nanoTime() - begun);
        CompletableFuture<Login> delayed = new CompletableFuture<>();
        NodeThreads.onTimer(Duration.ofNanos(delay), () -> delayed.completeExceptionally(refusal));
        return delayed;
    }

    private CompletableFuture<Login> check(Credentials credentials, Policy policy) {
        if (credentials.authorization().isEmpty()) {
            return CompletableFuture.completedFuture(byCertificate(credentials, policy));
        }
        Optional<String> token = credentials.after("Bearer");
        if (token.isPresent()) {
            return token.get().startsWith(RecoveryToken.PREFIX)
                    ? passwords.run(
                            credentials.address(), () -> byRecoveryToken(token.get(), credentials.address(), policy))
                    : CompletableFuture.completedFuture(byToken(token.get(), credentials.address(), policy));
        }
        Map.Entry<String, String> pair = basic(credentials)
                .orElseThrow(() -> wrong("The header 'authorization' must be 'Basic' with user and password in Base64,"
                        + " or 'Bearer' with a token."));
        return byPassword(policy.user(pair.getKey()), pair.getValue(), credentials.address());
    }

    private static Optional<Map.Entry<String, String>> basic(Credentials credentials) {
        try {
            return credentials
                    .after("Basic")
                    .map(text -> new String(Base64.getDecoder().decode(text), UTF_8).split(":", 2))
                    .filter(parts -> parts.length == 2)
                    .map(parts -> Map.entry(parts[0], parts[1]));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private Login byCertificate(Credentials credentials, Policy policy) {
        X509Certificate certificate = credentials.certificate();
        if (certificate == null) {
            throw wrong("The cluster needs authentication. Use a password, a token or a client certificate.");
        }
        Instant expiry = certificate.getNotAfter().toInstant();
        if (clock.instant().isAfter(expiry)) { // TLS has checked it only when the connection began
            throw wrong("The client certificate expired at " + expiry + ".");
        }
        List<String> names = Certificates.names(certificate);
        for (String name : names) {
            User user = policy.userOfCertificate(name);
            if (user != null) {
                return login(
                        user,
                        credentials.address(),
                        (now, same) -> same.getCertificatesList().contains(name)
                                && !clock.instant().isAfter(expiry));
            }
        }
        throw wrong("No user has a name of the client certificate: " + names + ".");
    }

    private CompletableFuture<Login> byPassword(@Nullable User user, String password, String address) {
        if (user == null || user.getPasswordHash().isEmpty()) {
            throw wrong(WRONG_PASSWORD);
        }
        return passwords.matches(user, password, address).thenApply(matches -> {
            if (!matches) {
                throw wrong(WRONG_PASSWORD);
            }
            return login(user, address, (now, same) -> same.getPasswordHash().equals(user.getPasswordHash()));
        });
    }

    private Login byToken(String text, String address, Policy policy) {
        Token token = policy.token(Tokens.digest(text));
        User user = token == null ? null : policy.user(token.getUser());
        if (token == null || user == null) {
            throw wrong(WRONG_TOKEN);
        }
        if (clock.millis() >= token.getExpiresMillis()) {
            throw wrong("The token " + token.getId() + " expired at " + Instant.ofEpochMilli(token.getExpiresMillis())
                    + ".");
        }
        return login(
                user,
                address,
                (now, same) -> now.token(token.getDigest()) != null && clock.millis() < token.getExpiresMillis());
    }

    private Login byRecoveryToken(String token, String address, Policy policy) {
        User root = policy.user(Policy.ROOT);
        if (root == null || !recovery.isValid(token)) {
            throw wrong(WRONG_TOKEN);
        }
        audit.record(Policy.ROOT, address, "Authenticate", AuditEvent.Outcome.DONE, "with a recovery token");
        return Login.forOneCall(root.getId(), root.getName(), address);
    }

    /** @param stillValid receives later rules, and the same user in them */
    private static Login login(User user, String address, BiPredicate<Policy, User> stillValid) {
        return new Login(user.getId(), user.getName(), address, now -> {
            User same = now.user(user.getId());
            return same != null && stillValid.test(now, same);
        });
    }

    private static LoginException wrong(String message) {
        return new LoginException(message, false);
    }

    /**
     * Returns a change for the log: with the hash of a password, or with the digest of a new token. It may block.
     *
     * @param result receives the new token
     * @throws IllegalArgumentException if a password is not valid
     */
    public AccessChange withoutSecrets(AccessChange change, AccessChanged.Builder result) {
        AccessChange.Builder logged = change.toBuilder();
        if (change.hasAddUser()) {
            hashPassword(logged.getAddUserBuilder());
        } else if (change.hasChangeUser()) {
            hashPassword(logged.getChangeUserBuilder());
        } else if (change.hasAddToken()) {
            result.setToken(Tokens.create("hft_"));
            logged.getAddTokenBuilder()
                    .setDigest(Tokens.digest(result.getToken()))
                    .setNowMillis(clock.millis());
        }
        return logged.build();
    }

    private void hashPassword(UserChange.Builder user) {
        if (user.hasPasswordHash()) {
            throw new IllegalArgumentException("send the password; only the leader computes its hash");
        }
        String password = user.getPassword();
        int bytes = user.getPasswordBytes().size();
        if (bytes != 0 && (bytes < 8 || bytes > 1_024)) {
            throw new IllegalArgumentException("a password has 8 to 1,024 bytes");
        }
        if (user.hasPassword()) {
            user.setPasswordHash(
                    bytes == 0
                            ? ""
                            : passwords.run("", () -> Passwords.hash(password)).join());
        }
    }

    @Override
    public void close() {
        passwords.close();
    }
}
