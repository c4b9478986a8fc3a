// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.config.TlsConfig;
import io.holdfast.server.tls.CertificateAuthority;
import io.holdfast.statemachine.store.RocksLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The node of a Python program without a cluster. That program unpickles the values, so each port requires a
 * certificate from the folder, which only its user can read.
 */
record PrivateNode(Path folder) {
    private static final Duration VALIDITY = Duration.ofDays(3_000);

    /** Loads RocksDB and TLS on another thread, which makes up for the time that the certificate takes. */
    void preload() {
        Thread thread = new Thread(
                () -> {
                    try {
                        RocksLibrary.load(folder.resolve("library"));
                        SSLContext.getDefault().createSSLEngine();
                    } catch (IOException | GeneralSecurityException e) {
                        // The start of the node reports the failure.
                    }
                },
                "preload");
        thread.setDaemon(true);
        thread.start();
    }

    /** Creates one certificate for the node and its clients, and returns a configuration that requires it. */
    NodeConfig configure(NodeConfig plain) throws IOException {
        CertificateAuthority ca = new CertificateAuthority("Holdfast private node");
        CertificateAuthority.writeCertificates(
                folder.resolve("ca.pem"), List.of(ca.own().certificate()));
        ca.issue(plain.self().name(), List.of("127.0.0.1"), VALIDITY).write(folder, "own");
        TlsConfig tls = new TlsConfig(
                folder.resolve("own.pem"),
                folder.resolve("own.key"),
                Optional.of(folder.resolve("ca.pem")),
                Optional.empty(),
                TlsConfig.ClientCertificates.REQUIRED);
        SecurityConfig security = plain.security();
        return plain.disposable(new SecurityConfig(
                Map.of("client", tls, "http", tls, "raft", tls), security.audit(), security.quotas()));
    }

    /** Writes the client address to the file {@code endpoint}, for which the program waits. */
    void announce(NodeConfig config) throws IOException {
        Path next = Files.writeString(
                folder.resolve("endpoint.next"), config.self().client().toString());
        Files.move(next, folder.resolve("endpoint"), StandardCopyOption.ATOMIC_MOVE);
    }
}
