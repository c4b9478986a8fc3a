// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the certificates of peers with the JDK's PKIX rules and with revocation lists. Unlike gRPC's {@code
 * AdvancedTlsX509TrustManager}, it names the reason of each refusal. Safe for any thread.
 */
final class PeerVerifier extends X509ExtendedTrustManager {
    private final Supplier<Trust> current;

    /** Authorities and revocation lists. */
    record Trust(X509ExtendedTrustManager pkix, List<X509CRL> revocations) {
        /** @param authorities empty for those of the JVM */
        static Trust of(List<X509Certificate> authorities, List<X509CRL> revocations) {
            try {
                KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
                store.load(null, null);
                for (X509Certificate authority : authorities) {
                    store.setCertificateEntry("ca-" + store.size(), authority);
                }
                TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
                factory.init(authorities.isEmpty() ? null : store);
                return new Trust((X509ExtendedTrustManager) factory.getTrustManagers()[0], revocations);
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalArgumentException("the trusted certificates cannot be used: " + e.getMessage(), e);
            }
        }
    }

    /** Refusal whose message is the reason, for users. */
    static final class RefusedException extends CertificateException {
        private static final long serialVersionUID = 1L;

        RefusedException(String reason) {
            super(reason);
        }
    }

    private interface Check {
        void run(X509ExtendedTrustManager pkix) throws CertificateException;
    }

    PeerVerifier(Supplier<Trust> current) {
        this.current = current;
    }

    private void verify(X509Certificate[] presented, @Nullable SSLSession session, Check check)
            throws RefusedException {
        Trust trust = current.get();
        List<X509Certificate> chain = List.of(presented);
        Optional<String> problem = Certificates.problem(chain, trust.revocations(), Instant.now());
        if (problem.isPresent()) {
            throw new RefusedException(problem.get());
        }
        try {
            check.run(trust.pkix());
        } catch (CertificateException e) {
            throw new RefusedException(reason(chain, session, String.valueOf(e.getMessage())));
        }
    }

    /** Converts a message of the JDK, whose exceptions have no public types for these cases. */
    static String reason(List<X509Certificate> chain, @Nullable SSLSession session, String message) {
        if (session != null && (message.contains("No subject alternative") || message.contains("No name matching"))) {
            return Certificates.otherHost(chain.get(0), session.getPeerHost());
        }
        return message.contains("path building failed") || message.contains("trust anchors")
                ? Certificates.untrusted(chain)
                : Certificates.describe(chain.get(0)) + " is not valid: " + message;
    }

    private static @Nullable SSLSession sessionOf(Socket socket) {
        return socket instanceof SSLSocket secure ? secure.getHandshakeSession() : null;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        verify(chain, null, pkix -> pkix.checkClientTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        verify(chain, null, pkix -> pkix.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        verify(chain, null, pkix -> pkix.checkClientTrusted(chain, type, engine));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        verify(chain, null, pkix -> pkix.checkServerTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        verify(chain, sessionOf(socket), pkix -> pkix.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        verify(chain, engine.getHandshakeSession(), pkix -> pkix.checkServerTrusted(chain, type, engine));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return current.get().pkix().getAcceptedIssuers();
    }
}
