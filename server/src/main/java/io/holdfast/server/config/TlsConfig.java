// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import io.holdfast.tls.TlsSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * TLS of one port. The paths may contain {@code $node}, which stands for the name of a node.
 *
 * @param ca the authorities whose certificates the port accepts, and by which others verify it
 * @param crl the revocation lists
 * @param keyPasswordFile the file with the password of an encrypted key
 */
public record TlsConfig(
        Path certificate,
        Path key,
        Optional<Path> ca,
        Optional<Path> crl,
        ClientCertificates clientCertificates,
        Optional<Path> keyPasswordFile) {
    private static final String CLIENTS = "client-certificates";
    private static final String PASSWORD = "key-password-file";
    private static final List<String> FILES = List.of("certificate", "key", "ca", "crl", PASSWORD);

    /** Creates the settings for a key without a password. */
    public TlsConfig(
            Path certificate, Path key, Optional<Path> ca, Optional<Path> crl, ClientCertificates clientCertificates) {
        this(certificate, key, ca, crl, clientCertificates, Optional.empty());
    }

    /** Demand of a port for the certificates of its clients. */
    public enum ClientCertificates {
        NONE,
        OPTIONAL,
        REQUIRED
    }

    /** Reads the settings of the port {@code client}, {@code raft} or {@code http}. */
    static TlsConfig read(Section tls, String port) {
        boolean isRaft = port.equals("raft"); // nodes always prove their identity
        Section section = tls.section(
                port,
                isRaft
                        ? FILES
                        : Stream.concat(FILES.stream(), Stream.of(CLIENTS)).toList());
        ClientCertificates clients = isRaft ? ClientCertificates.REQUIRED : ClientCertificates.NONE;
        if (section.has(CLIENTS)) {
            String choice = section.choice(CLIENTS, List.of("none", "optional", "required"));
            clients = ClientCertificates.valueOf(choice.toUpperCase(Locale.ROOT));
        }
        // Nodes call each other's client ports, but not their HTTP ports.
        boolean needsCa = !port.equals("http") || clients != ClientCertificates.NONE;
        return new TlsConfig(
                section.path("certificate"),
                section.path("key"),
                needsCa || section.has("ca") ? Optional.of(section.path("ca")) : Optional.empty(),
                section.has("crl") ? Optional.of(section.path("crl")) : Optional.empty(),
                clients,
                section.has(PASSWORD) ? Optional.of(section.path(PASSWORD)) : Optional.empty());
    }

    /** Returns the settings by which a client verifies the port of a node. */
    public TlsSettings trust(String node) {
        TlsSettings trusting =
                ca.map(file -> TlsSettings.SYSTEM.trusting(of(file, node))).orElse(TlsSettings.SYSTEM);
        return crl.map(file -> trusting.withRevocations(of(file, node))).orElse(trusting);
    }

    /** Returns the settings of the port of a node. */
    public TlsSettings settings(String node) {
        return keyPasswordFile
                .map(file -> trust(node).withCertificate(of(certificate, node), of(key, node), of(file, node)))
                .orElseGet(() -> trust(node).withCertificate(of(certificate, node), of(key, node)));
    }

    /** Returns the path for one node. */
    public static Path of(Path pattern, String node) {
        return Path.of(pattern.toString().replace("$node", node));
    }
}
