// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import io.holdfast.tls.TlsSettings;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.function.Supplier;

/**
 * TLS settings of a client. The client uses TLS 1.3 or 1.2, and requires that the certificate of a node names the host
 * in its address. Immutable and thread-safe. No argument may be null.
 *
 * <pre>{@code
 * HoldfastClient.builder()
 *         .addresses("h1:4500,h2:4500,h3:4500")
 *         .tls(TlsOptions.trusting(Path.of("ca.pem")).withCertificate(Path.of("app.pem"), Path.of("app.key")))
 *         .connect();
 * }</pre>
 *
 * <p>The client reads the files when it connects, and again before a new connection if one has changed. So certificates
 * and authorities can be replaced while it runs. It copies the content of a {@link KeyStore} once.
 */
public final class TlsOptions {
    private final TlsSettings settings;

    private TlsOptions(TlsSettings settings) {
        this.settings = settings;
    }

    /** Returns options that trust the certificate authorities of the JVM. */
    public static TlsOptions systemTrust() {
        return new TlsOptions(TlsSettings.SYSTEM);
    }

    /** Returns options that trust only the certificate authorities in a PEM file. */
    public static TlsOptions trusting(Path authorities) {
        return new TlsOptions(TlsSettings.SYSTEM.trusting(authorities));
    }

    /**
     * Returns options that trust only the trusted certificates in a store.
     *
     * @throws IllegalArgumentException if the store is not loaded, or has none
     */
    public static TlsOptions trusting(KeyStore authorities) {
        return new TlsOptions(TlsSettings.SYSTEM.trusting(authorities));
    }

    /**
     * Returns options that can be replaced while the client runs, for certificates that are not in files.
     *
     * @param current returns the options for a new connection, and the same instance while they are unchanged. Threads
     *     of the client call it, so it must not block
     */
    public static TlsOptions following(Supplier<TlsOptions> current) {
        return new TlsOptions(TlsSettings.following(() -> current.get().settings));
    }

    /**
     * Returns these options with a client certificate. It selects the user, unless the client has a password or token.
     *
     * @param certificate a PEM, DER or PKCS #12 file with the certificate, followed by intermediate ones
     * @param key a file with the RSA, EC or Ed25519 key in PKCS #1, SEC1, PKCS #8 or PKCS #12; may be the same file
     */
    public TlsOptions withCertificate(Path certificate, Path key) {
        return new TlsOptions(settings.withCertificate(certificate, key));
    }

    /**
     * Returns these options with a client certificate whose key is encrypted, in PKCS #8 or PKCS #12.
     *
     * @param password is copied; {@link HoldfastClientBuilder#connect} reports a wrong one
     * @see #withCertificate(Path, Path)
     */
    public TlsOptions withCertificate(Path certificate, Path key, char[] password) {
        return new TlsOptions(settings.withCertificate(certificate, key, password));
    }

    /**
     * Returns these options with the first private key in a store as the client certificate.
     *
     * @throws IllegalArgumentException if the store has no private key, or if the password is wrong
     */
    public TlsOptions withCertificate(KeyStore store, char[] password) {
        return new TlsOptions(settings.withCertificate(store, password));
    }

    /** Returns these options with the revocation lists in a PEM file. The client refuses nodes that they list. */
    public TlsOptions withRevocations(Path lists) {
        return new TlsOptions(settings.withRevocations(lists));
    }

    TlsSettings settings() {
        return settings;
    }
}
