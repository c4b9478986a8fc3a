// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * Private key with its certificate.
 *
 * @param chain the certificate, followed by intermediate ones
 */
record KeyChain(List<X509Certificate> chain, PrivateKey key) {
    /** Checks that the key belongs to the certificate. It does not while only one of their files is replaced. */
    KeyChain {
        if (!signs(key, chain.get(0))) {
            throw new IllegalArgumentException("the key does not belong to " + Certificates.describe(chain.get(0)));
        }
    }

    /** Returns the key and the chain in two files, which may be the same. */
    static KeyChain read(Path certificate, Path key, char[] password) {
        return new KeyChain(Pem.certificates(certificate, password), Pem.key(key, password));
    }

    /** Returns the first key in a store. */
    static KeyChain of(KeyStore store, char[] password) {
        try {
            for (String alias : Collections.list(store.aliases())) {
                if (store.isKeyEntry(alias) && store.getKey(alias, password) instanceof PrivateKey key) {
                    return new KeyChain(
                            Stream.of(store.getCertificateChain(alias))
                                    .map(X509Certificate.class::cast)
                                    .toList(),
                            key);
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the key store cannot be read: " + e.getMessage(), e);
        }
        throw new IllegalArgumentException("the key store contains no private key");
    }

    private static boolean signs(PrivateKey key, X509Certificate certificate) {
        try {
            Signature signature = Signature.getInstance(
                    switch (key.getAlgorithm()) {
                        case "EC" -> "SHA256withECDSA";
                        case "EdDSA", "Ed25519" -> "EdDSA";
                        default -> "SHA256withRSA";
                    });
            signature.initSign(key);
            signature.update((byte) 0);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update((byte) 0);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return Certificates.describe(chain.get(0));
    }
}
