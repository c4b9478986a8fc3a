// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.protocol.v1.SessionProto;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;

/**
 * The node of a Python program without a cluster. That program unpickles the values, so each port requires a
 * certificate from the folder, which only its user can read.
 */
final class PrivateNode {
    private static final Duration VALIDITY = Duration.ofDays(3_000);

    private final Path folder;
    private final FutureTask<Path> certificate;

    /** Creates the certificate and loads libraries on another thread, while the caller reads the configuration. */
    PrivateNode(Path folder, String node) {
        this.folder = folder;
        this.certificate = new FutureTask<>(() -> issue(folder, node));
        Thread thread = new Thread(this::prepare, "preload");
        thread.setDaemon(true);
        thread.start();
    }

    private void prepare() {
        certificate.run();
        try {
            SSLContext.getDefault().createSSLEngine();
            var _ = SessionProto.getDescriptor();
            RocksLibrary.load(folder.resolve("library"));
        } catch (IOException | GeneralSecurityException e) {
            // The start of the node reports the failure.
        }
    }

    /** Creates one certificate for the node and its clients. */
    private static Path issue(Path folder, String node) throws IOException {
        CertificateAuthority ca = new CertificateAuthority("Holdfast private node");
        CertificateAuthority.writeCertificates(
                folder.resolve("ca.pem"), List.of(ca.own().certificate()));
        ca.issue(node, List.of("127.0.0.1"), VALIDITY).write(folder, "own");
        return folder.resolve("own.pem");
    }

    /** Waits for the certificate, and returns a configuration that requires it. */
    NodeConfig configure(NodeConfig plain) throws IOException, InterruptedException {
        Path own;
        try {
            own = certificate.get();
        } catch (ExecutionException e) {
            throw new IOException("the certificate cannot be created in " + folder + ": " + e.getCause(), e);
        }
        TlsConfig tls = new TlsConfig(
                own,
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
