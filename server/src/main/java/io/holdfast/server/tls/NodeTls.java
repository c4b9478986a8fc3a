// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.tls;

import io.holdfast.protocol.v1.CertificateStatus;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.config.AdvertisedAddresses;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.NodeConfig;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** TLS of the three ports of a node. A port without TLS is empty. */
public record NodeTls(Optional<PortTls> client, Optional<PortTls> raft, Optional<PortTls> http) {
    /**
     * Reads the certificates.
     *
     * @throws ConfigException if a file is not usable
     */
    public static NodeTls of(NodeConfig config, AuditLog audit, MeterRegistry metrics) {
        AdvertisedAddresses at = config.self().advertised();
        return new NodeTls(
                port(config, "client", at.client(), audit, metrics),
                port(config, "raft", at.raft(), audit, metrics),
                port(config, "http", at.http(), audit, metrics));
    }

    private static Optional<PortTls> port(
            NodeConfig config, String port, Endpoint address, AuditLog audit, MeterRegistry metrics) {
        try {
            return config.security()
                    .tls(port)
                    .map(tls -> new PortTls(config.self().name(), port, address.host(), tls, audit, metrics));
        } catch (IllegalArgumentException e) {
            throw new ConfigException("tls." + port + ": " + e.getMessage(), e);
        }
    }

    /** Returns the validity of the certificates. It reads the files that have changed. */
    public List<CertificateStatus> status() {
        return Stream.of(client, raft, http)
                .flatMap(Optional::stream)
                .map(PortTls::status)
                .toList();
    }
}
