// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNames;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.util.AdvancedTlsX509KeyManager;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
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
    private final AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
    private final PeerVerifier verifier = new PeerVerifier(() -> loaded().trust());
    private final SSLContext jdk;
    private List<Object> stamp;
    private List<Object> failedStamp = List.of();
    private volatile Loaded loaded;

    private record Loaded(List<X509Certificate> chain, List<X509Certificate> authorities, PeerVerifier.Trust trust) {}

    /**
     * Reads the files.
     *
     * @throws IllegalArgumentException if a file is not usable; the message names it
     */
    public TlsContext(TlsSettings settings) {
        this.settings = settings;
        this.stamp = settings.stamp();
        this.loaded = load(settings, keys);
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

    private static Loaded load(TlsSettings settings, AdvancedTlsX509KeyManager keys) {
        Optional<KeyChain> own = settings.own.reader().get();
        List<X509Certificate> authorities = settings.authorities.reader().get();
        PeerVerifier.Trust trust =
                PeerVerifier.Trust.of(authorities, settings.revocations.reader().get());
        own.ifPresent(key -> keys.updateIdentityCredentials(key.chain().toArray(X509Certificate[]::new), key.key()));
        return new Loaded(own.map(KeyChain::chain).orElse(List.of()), authorities, trust);
    }

    private Loaded loaded() {
        return loaded;
    }

    /** Reads the files again if one has changed. If they are not usable, it logs that and keeps the former content. */
    public synchronized void refresh() {
        List<Object> now = settings.stamp();
        if (now.equals(stamp)) {
            return;
        }
        try {
            loaded = load(settings, keys);
            stamp = now; // not before: a file may become readable without a change of its stamp
            for (byte[] id : Collections.list(jdk.getClientSessionContext().getIds())) {
                Optional.ofNullable(jdk.getClientSessionContext().getSession(id))
                        .ifPresent(SSLSession::invalidate);
            }
            LOG.info("certificates reloaded files={}", settings.own.files());
        } catch (IllegalArgumentException e) {
            if (!now.equals(failedStamp)) {
                LOG.warn("certificates not reloaded; the former ones stay in use cause={}", e.getMessage());
            }
            failedStamp = now;
        }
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
        Loaded now = loaded;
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
        Loaded now = loaded;
        X509Certificate own = now.chain().get(0);
        Optional<String> certain = Certificates.problem(now.chain(), now.trust().revocations());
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
