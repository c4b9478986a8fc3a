// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNames;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.util.AdvancedTlsX509KeyManager;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS of one end of connections. When its files change, new connections use the new certificates, authorities and
 * revocation lists. Open connections continue. Safe for any thread.
 */
public final class TlsContext {
    /** Versions of TLS that both ends allow. */
    public static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    /** Cipher suites with forward secrecy and authenticated encryption, which HTTP/2 requires. */
    public static final List<String> CIPHERS = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");

    private static final Logger LOG = LoggerFactory.getLogger(TlsContext.class);

    private final TlsSettings settings;
    private final CertificateNeeds needs;
    private final InstantSource clock;
    private final AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
    private final PeerVerifier verifier = new PeerVerifier(() -> loaded().trust());
    private final SSLContext jdk;
    private List<Object> stamp;
    private Instant checkAgainAfter;

    /** Reasons for which the last reload could not use files. They may become readable without a new stamp. */
    private List<String> unusable = List.of();

    private volatile TlsFiles loaded;

    /**
     * Reads the files of a client.
     *
     * @throws IllegalArgumentException if a file is not usable; the message names it
     */
    public TlsContext(TlsSettings settings) {
        this(settings, CertificateNeeds.NONE, InstantSource.system());
    }

    /**
     * Reads the files. It uses a first certificate that does not meet the needs, and reports that in {@link #flaws}.
     *
     * @param clock the time for the checks of the own files; the JDK verifies chains by the system's time
     * @throws IllegalArgumentException if a file is not usable; the message names it
     */
    public TlsContext(TlsSettings settings, CertificateNeeds needs, InstantSource clock) {
        this.settings = settings;
        this.needs = needs;
        this.clock = clock;
        this.stamp = settings.stamp();
        this.loaded = TlsFiles.read(settings);
        this.checkAgainAfter = loaded.nextChange(clock.instant());
        present(loaded, keys);
        try {
            jdk = SSLContext.getInstance("TLS");
            KeyManager[] own = loaded.chain().isEmpty() ? new KeyManager[0] : new KeyManager[] {keys};
            jdk.init(own, new TrustManager[] {verifier}, null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
        // A resumed TLS session verifies no certificate. 0 would mean no limit.
        jdk.getClientSessionContext().setSessionTimeout(1);
    }

    private static void present(TlsFiles files, AdvancedTlsX509KeyManager keys) {
        files.own()
                .ifPresent(
                        own -> keys.updateIdentityCredentials(own.chain().toArray(X509Certificate[]::new), own.key()));
    }

    private TlsFiles loaded() {
        return loaded;
    }

    /**
     * Reads the files again if one has changed, or if one of their dates has passed. If a file is not usable, or if
     * peers would refuse the new certificate, it logs that and keeps the former content of that file.
     */
    public synchronized void refresh() {
        List<Object> newStamp = settings.stamp();
        Instant now = clock.instant();
        boolean isDue = !newStamp.equals(stamp) || now.isAfter(checkAgainAfter);
        if (!isDue && unusable.isEmpty()) {
            return;
        }
        List<String> failures = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        TlsFiles next = loaded.reread(settings, needs, now, failures::add, refusals::add);
        if (!isDue && failures.equals(unusable)) {
            return;
        }
        present(next, keys);
        loaded = next;
        stamp = newStamp;
        unusable = failures;
        checkAgainAfter = next.nextChange(now);
        for (byte[] id : Collections.list(jdk.getClientSessionContext().getIds())) {
            Optional.ofNullable(jdk.getClientSessionContext().getSession(id)).ifPresent(SSLSession::invalidate);
        }
        report(Stream.concat(failures.stream(), refusals.stream()).toList());
    }

    private void report(List<String> causes) {
        List<Path> files = settings.own.files();
        if (causes.isEmpty()) {
            LOG.info("certificates reloaded files={}", files);
        }
        for (String cause : causes) {
            LOG.warn("certificates not reloaded; the former ones stay in use files={} cause={}", files, cause);
        }
        flaws().forEach(flaw -> LOG.warn("certificates in use have a flaw files={} cause={}", files, flaw));
    }

    /** Returns why peers would refuse the certificate in use, and the flaws of the revocation lists in use. */
    public List<String> flaws() {
        return loaded.flaws(needs, clock.instant());
    }

    /** Returns the time at which the first revocation list expires; empty if none does. */
    public Optional<Instant> revocationsExpiry() {
        refresh();
        return RevocationLists.firstExpiry(loaded.trust().revocations());
    }

    /** Returns the context for engines and sockets. Call {@link #refresh} before each connection. */
    public SSLContext jdk() {
        return jdk;
    }

    /** Returns the context for a gRPC channel, which also verifies the host. */
    public SslContext forChannel() {
        ApplicationProtocolConfig http2 = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                ApplicationProtocolNames.HTTP_2);
        return new JdkSslContext(
                jdk,
                true,
                CIPHERS,
                IdentityCipherSuiteFilter.INSTANCE,
                http2,
                ClientAuth.NONE,
                PROTOCOLS.toArray(String[]::new),
                false);
    }

    /**
     * Verifies the client of a completed handshake by the current files, and returns its certificate; empty if it has
     * none. Servers must call this method, because a client that resumes a TLS session is not verified otherwise.
     */
    public Optional<X509Certificate> verifyClient(SSLSession session) throws SSLException {
        X509Certificate[] chain;
        try {
            chain = Stream.of(session.getPeerCertificates()).toArray(X509Certificate[]::new);
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
        try {
            verifier.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
            return Optional.of(chain[0]);
        } catch (CertificateException e) {
            throw new SSLException(e);
        }
    }

    /** Returns the certificate that expires first, of the own chain and its authority; empty without a chain. */
    public Optional<X509Certificate> firstToExpire() {
        refresh();
        TlsFiles now = loaded;
        Optional<X509Certificate> issuer = now.authorities().stream()
                .filter(authority -> isIssuer(authority, now.chain()))
                .max(Comparator.comparing(X509Certificate::getNotAfter));
        return Stream.concat(now.chain().stream(), issuer.stream())
                .min(Comparator.comparing(X509Certificate::getNotAfter));
    }

    private static boolean isIssuer(X509Certificate authority, List<X509Certificate> chain) {
        return chain.stream().anyMatch(own -> own.getIssuerX500Principal().equals(authority.getSubjectX500Principal()));
    }

    /**
     * Returns the reason why TLS has failed; empty if the failure has another cause.
     *
     * @param ownHost the host by which clients reach this end; empty if this end is the client
     */
    public Optional<String> explain(@Nullable Throwable failure, String ownHost) {
        return HandshakeFailure.explain(
                failure, () -> ownProblem(ownHost), !loaded.chain().isEmpty());
    }

    /** Returns why a peer may have refused this end's certificate. The alerts of TLS rarely contain the reason. */
    private String ownProblem(String host) {
        TlsFiles now = loaded;
        X509Certificate own = now.chain().get(0);
        Optional<String> certain = Certificates.problem(now.chain(), now.trust().revocations(), clock.instant());
        if (certain.isPresent()) {
            return certain.get();
        }
        if (!host.isEmpty() && !Certificates.namesHost(own, host)) {
            return Certificates.otherHost(own, host);
        }
        boolean isTrustedHere = now.authorities().stream().anyMatch(authority -> isIssuer(authority, now.chain()));
        return isTrustedHere
                ? Certificates.describe(own) + " is valid by the files of this end, so the peer has other CAs or"
                        + " revocations, another time, or expects a name other than " + Certificates.names(own)
                : Certificates.untrusted(now.chain()) + " here, and probably not there";
    }
}
