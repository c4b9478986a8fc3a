// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.tls;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.holdfast.protocol.v1.CertificateStatus;
import io.holdfast.server.audit.AuditEvent;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.TlsConfig;
import io.holdfast.server.metrics.LogLimit;
import io.holdfast.tls.CertificateNeeds;
import io.holdfast.tls.TlsContext;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** TLS of one port of a node, for the connections that it accepts and for those to the same port of other nodes. */
public final class PortTls {
    private static final Logger LOG = LoggerFactory.getLogger(PortTls.class);

    /** Maximum time for each step of a handshake over a socket. A JVM needs up to a second for its first one. */
    private static final int HANDSHAKE_MILLIS = 3_000;

    private static final int LINGER_MILLIS = 500;

    private final String port;
    private final String host;
    private final TlsContext context;
    private final TlsConfig.ClientCertificates clients;
    private final AuditLog audit;
    private final Counter failures;
    private final LogLimit logLimit = new LogLimit();
    private final HandshakeThread handshakes;

    /**
     * @param host the host at which others reach the port
     * @throws IllegalArgumentException if a file is not usable
     */
    PortTls(String node, String port, String host, TlsConfig config, AuditLog audit, MeterRegistry metrics) {
        this.port = port;
        this.host = host;
        this.context = new TlsContext(config.settings(node), needs(node, port, host, config), InstantSource.system());
        this.clients = config.clientCertificates();
        this.audit = audit;
        this.handshakes = new HandshakeThread("tls-" + port + "-" + node);
        this.failures = Counter.builder("holdfast.tls.failures")
                .description("TLS handshakes that have failed")
                .tag("port", port)
                .register(metrics);
        Gauge.builder(
                        "holdfast.tls.expiry.seconds",
                        () -> (status().getNotAfterMillis() - System.currentTimeMillis()) / 1e3)
                .description("Time until the certificate of the port, or that of its CA, expires")
                .tag("port", port)
                .register(metrics);
        Gauge.builder("holdfast.tls.crl.expiry.seconds", this::secondsOfRevocations)
                .description("Time until the first revocation list of the port expires; infinite without one")
                .tag("port", port)
                .register(metrics);
        // The node starts anyway: its other ports may work, and corrected files need no restart.
        context.flaws().forEach(flaw -> LOG.warn("certificates in use have a flaw port={} cause={}", port, flaw));
    }

    /** Nodes call the client ports and the Raft ports of each other. The CAs of an HTTP port are only for callers. */
    private static CertificateNeeds needs(String node, String port, String host, TlsConfig config) {
        boolean isCalledByNodes = !port.equals("http");
        return new CertificateNeeds(
                new Endpoint(host, 0).isWildcard() ? "" : host,
                port.equals("raft") ? node : "",
                /* isServer= */ true,
                /* isClient= */ isCalledByNodes && config.clientCertificates() != TlsConfig.ClientCertificates.NONE,
                /* hasOwnTrust= */ isCalledByNodes);
    }

    private double secondsOfRevocations() {
        return context.revocationsExpiry()
                .map(end -> (end.toEpochMilli() - System.currentTimeMillis()) / 1e3)
                .orElse(Double.POSITIVE_INFINITY);
    }

    /** Returns the validity of the certificate that expires first. */
    CertificateStatus status() {
        X509Certificate first = context.firstToExpire().orElseThrow();
        return CertificateStatus.newBuilder()
                .setPort(port)
                .setNotBeforeMillis(first.getNotBefore().toInstant().toEpochMilli())
                .setNotAfterMillis(first.getNotAfter().toInstant().toEpochMilli())
                .build();
    }

    /** Returns the context, with the current content of the files. */
    public TlsContext context() {
        context.refresh();
        return context;
    }

    private SSLParameters parameters() {
        return new SSLParameters(
                TlsContext.CIPHERS.toArray(String[]::new), TlsContext.PROTOCOLS.toArray(String[]::new));
    }

    private SSLParameters serverParameters() {
        SSLParameters parameters = parameters();
        if (clients == TlsConfig.ClientCertificates.REQUIRED) {
            parameters.setNeedClientAuth(true);
        } else {
            parameters.setWantClientAuth(clients == TlsConfig.ClientCertificates.OPTIONAL);
        }
        return parameters;
    }

    /**
     * Puts TLS before all handlers of an accepted connection.
     *
     * @param protocol the name of the application protocol (ALPN)
     * @param verified receives the certificate of the client, if it has one, before the handlers receive any data
     */
    public void accept(Channel connection, String protocol, Consumer<X509Certificate> verified) {
        SSLEngine engine = context().jdk().createSSLEngine();
        SSLParameters parameters = serverParameters();
        parameters.setApplicationProtocols(new String[] {protocol});
        engine.setUseClientMode(false);
        engine.setSSLParameters(parameters);
        String peer = addressOf(connection.remoteAddress());
        LingeringClose lingering = new LingeringClose(LINGER_MILLIS);
        HandshakeGate gate = new HandshakeGate(
                () -> context.verifyClient(engine.getSession()).ifPresent(verified), cause -> {
                    lingering.begin();
                    refused(peer, cause);
                });
        connection.pipeline().addFirst(lingering, new SslHandler(engine, handshakes.of(connection)), gate);
    }

    /** Performs the handshake of an accepted socket. The caller closes that socket, not the returned one. */
    public SSLSocket accept(Socket socket) throws IOException {
        socket.setSoTimeout(HANDSHAKE_MILLIS);
        SSLSocket secure = (SSLSocket) context().jdk().getSocketFactory().createSocket(socket, null, false);
        try {
            secure.setSSLParameters(serverParameters());
            secure.startHandshake();
            context.verifyClient(secure.getSession());
            return secure;
        } catch (SSLException e) {
            refused(addressOf(socket.getRemoteSocketAddress()), e);
            linger(socket);
            throw e;
        }
    }

    /** Waits a moment until the peer closes; see {@link LingeringClose}. */
    private static void linger(Socket socket) {
        try {
            socket.setSoTimeout(LINGER_MILLIS);
            var _ = socket.getInputStream().readNBytes(64 << 10);
        } catch (IOException e) {
            // The caller reports the failure of the handshake.
        }
    }

    /** Performs the handshake of a connected socket. The caller closes that socket, not the returned one. */
    public SSLSocket connect(Socket socket, Endpoint peer) throws IOException {
        socket.setSoTimeout(HANDSHAKE_MILLIS);
        SSLSocket secure =
                (SSLSocket) context().jdk().getSocketFactory().createSocket(socket, peer.host(), peer.port(), false);
        SSLParameters parameters = parameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        secure.setSSLParameters(parameters);
        try {
            secure.startHandshake();
            return secure;
        } catch (SSLException e) {
            linger(socket);
            throw e;
        }
    }

    /** Reports the failure of a connection to another node, if TLS is its cause. */
    public void callFailed(Endpoint peer, Throwable cause) {
        context.explain(cause, "").ifPresent(reason -> report(peer.toString(), reason));
    }

    /** Reports a sender whose valid certificate does not make it a node of this cluster. Returns the refusal. */
    public IOException refuseSender(String reason) {
        report("unknown", reason);
        return new IOException(reason);
    }

    private void refused(String peer, Throwable cause) {
        context.explain(cause, host).ifPresent(reason -> {
            audit.record("", peer, "TLS handshake at the " + port + " port", AuditEvent.Outcome.REFUSED, reason);
            report(peer, reason);
        });
    }

    private void report(String peer, String reason) {
        failures.increment();
        if (logLimit.admits(peer + reason)) {
            LOG.warn("TLS handshake failed port={} peer={} reason={}", port, peer, reason);
        }
    }

    /** Returns the IP address of a peer, without its port. */
    public static String addressOf(@Nullable SocketAddress peer) {
        return peer instanceof InetSocketAddress address ? address.getAddress().getHostAddress() : "";
    }
}
