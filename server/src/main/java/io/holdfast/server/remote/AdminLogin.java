// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.Endpoint;
import io.holdfast.tls.TlsContext;
import io.holdfast.tls.TlsSettings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * TLS and credentials of connections to the Admin services.
 *
 * @param authorization the header of each call; empty for none
 */
public record AdminLogin(Optional<TlsSettings> tls, String authorization) {
    /** Plain connections without credentials. */
    public static final AdminLogin NONE = new AdminLogin(Optional.empty(), "");

    /** Returns the login without credentials that trusts the CA in a configuration. */
    public static AdminLogin of(ClusterConfig config) {
        return new AdminLogin(
                config.security()
                        .tls("client")
                        .map(tls -> tls.trust(config.members().get(0).name())),
                "");
    }

    /** Returns the same login with another header. */
    public AdminLogin with(String header) {
        return new AdminLogin(tls, header);
    }

    /** Returns the same login with a client certificate. */
    public AdminLogin withCertificate(Path certificate, Path key) {
        return new AdminLogin(
                Optional.of(tls.orElse(TlsSettings.SYSTEM).withCertificate(certificate, key)), authorization);
    }

    /**
     * Reads the certificates.
     *
     * @throws ConfigException if a file is not usable
     */
    public Optional<TlsContext> context() {
        try {
            return tls.map(TlsContext::new);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the builder of a channel with this login. */
    public NettyChannelBuilder channel(Endpoint address, Optional<TlsContext> context) {
        NettyChannelBuilder channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                .intercept(Credentials.sending(authorization));
        return context.map(secure -> channel.sslContext(secure.forChannel())).orElseGet(channel::usePlaintext);
    }

    @Override
    public String toString() {
        return tls.isPresent() ? "login with TLS" : "login without TLS";
    }
}
