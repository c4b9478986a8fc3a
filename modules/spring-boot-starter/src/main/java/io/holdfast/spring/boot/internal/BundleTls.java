// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.TlsOptions;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/** Converts an SSL bundle to the TLS options of a client. */
final class BundleTls {
    private BundleTls() {}

    /** Returns options whose new connections use the latest content of the bundle. */
    static TlsOptions following(SslBundles bundles, String name) {
        AtomicReference<TlsOptions> latest = new AtomicReference<>(of(bundles.getBundle(name)));
        bundles.addBundleUpdateHandler(name, bundle -> latest.set(of(bundle)));
        return TlsOptions.following(latest::get);
    }

    private static TlsOptions of(SslBundle bundle) {
        KeyStore authorities = bundle.getStores().getTrustStore();
        TlsOptions options = authorities == null ? TlsOptions.systemTrust() : TlsOptions.trusting(authorities);
        KeyStore keys = bundle.getStores().getKeyStore();
        if (keys == null) {
            return options;
        }
        char[] password = Optional.ofNullable(bundle.getKey().getPassword())
                .orElse(Objects.requireNonNullElse(bundle.getStores().getKeyStorePassword(), ""))
                .toCharArray();
        String alias = bundle.getKey().getAlias();
        bundle.getKey().assertContainsAlias(keys);
        return options.withCertificate(alias == null ? keys : only(alias, keys, password), password);
    }

    private static KeyStore only(String alias, KeyStore keys, char[] password) {
        try {
            KeyStore one = KeyStore.getInstance("PKCS12");
            one.load(null, null);
            one.setKeyEntry(alias, keys.getKey(alias, password), password, keys.getCertificateChain(alias));
            return one;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("The key '" + alias + "' of the SSL bundle cannot be read: " + e, e);
        }
    }
}
