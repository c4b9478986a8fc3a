// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import java.nio.file.Path;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Sources of the certificates of one end of a connection. Immutable. */
public final class TlsSettings {
    /** Settings without a certificate that trust the certificate authorities of the JVM. */
    public static final TlsSettings SYSTEM =
            new TlsSettings(Source.fixed(Optional.empty()), Source.fixed(List.of()), Source.fixed(List.of()));

    final Source<Optional<KeyChain>> own;

    /** Trusted authorities; empty for those of the JVM. */
    final Source<List<X509Certificate>> authorities;

    final Source<List<X509CRL>> revocations;

    private TlsSettings(
            Source<Optional<KeyChain>> own,
            Source<List<X509Certificate>> authorities,
            Source<List<X509CRL>> revocations) {
        this.own = own;
        this.authorities = authorities;
        this.revocations = revocations;
    }

    /** Returns settings that change when the supplier returns another instance. */
    public static TlsSettings following(Supplier<TlsSettings> current) {
        return new TlsSettings(
                Source.following(() -> current.get().own),
                Source.following(() -> current.get().authorities),
                Source.following(() -> current.get().revocations));
    }

    /** Returns settings that present the certificate in a file. */
    public TlsSettings withCertificate(Path certificate, Path key) {
        return withCertificate(certificate, key, new char[0]);
    }

    /** Returns settings that present a certificate whose files may be encrypted. */
    public TlsSettings withCertificate(Path certificate, Path key, char[] password) {
        char[] copy = password.clone();
        return presenting(List.of(certificate, key), () -> KeyChain.read(certificate, key, copy));
    }

    /** Returns settings that present a certificate whose password is in a third file. */
    public TlsSettings withCertificate(Path certificate, Path key, Path password) {
        return presenting(
                List.of(certificate, key, password), () -> KeyChain.read(certificate, key, Pem.password(password)));
    }

    private TlsSettings presenting(List<Path> files, Supplier<KeyChain> reader) {
        return new TlsSettings(new Source<>(files, () -> Optional.of(reader.get())), authorities, revocations);
    }

    /**
     * Returns settings that present the first certificate with a key in a store.
     *
     * @throws IllegalArgumentException if there is none, or if the password is wrong
     */
    public TlsSettings withCertificate(KeyStore store, char[] password) {
        return new TlsSettings(Source.fixed(Optional.of(KeyChain.of(store, password))), authorities, revocations);
    }

    /** Returns settings that trust only the authorities in a PEM file. */
    public TlsSettings trusting(Path file) {
        return new TlsSettings(own, new Source<>(List.of(file), () -> Pem.certificates(file)), revocations);
    }

    /**
     * Returns settings that trust only the certificates in a store.
     *
     * @throws IllegalArgumentException if there is none
     */
    public TlsSettings trusting(KeyStore store) {
        List<X509Certificate> trusted = new ArrayList<>();
        try {
            for (String alias : Collections.list(store.aliases())) {
                if (store.isCertificateEntry(alias)) {
                    trusted.add((X509Certificate) store.getCertificate(alias));
                }
            }
        } catch (KeyStoreException e) {
            throw new IllegalArgumentException("the trust store cannot be read: " + e.getMessage(), e);
        }
        if (trusted.isEmpty()) {
            throw new IllegalArgumentException("the trust store contains no trusted certificate");
        }
        return new TlsSettings(own, Source.fixed(List.copyOf(trusted)), revocations);
    }

    /** Returns settings that refuse the certificates in the revocation lists of a PEM file. */
    public TlsSettings withRevocations(Path file) {
        return new TlsSettings(own, authorities, new Source<>(List.of(file), () -> Pem.revocations(file)));
    }

    List<Object> stamp() {
        return List.of(own.stamp(), authorities.stamp(), revocations.stamp());
    }
}
