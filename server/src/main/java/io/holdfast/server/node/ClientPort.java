// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.holdfast.server.admin.CallGuard;
import io.holdfast.server.admin.NodeSecurity;
import io.holdfast.server.api.HttpApi;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.connection.ClientConnections;
import io.holdfast.server.gateway.connection.ConnectionReserve;
import io.holdfast.server.gateway.stream.ClusterDirectory;
import io.holdfast.server.gateway.stream.FatalErrors;
import io.holdfast.server.gateway.stream.GatewayMetrics;
import io.holdfast.server.http.HttpPort;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.metrics.LogLimit;
import io.holdfast.server.plain.PlainService;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Port of a node for gRPC and plain frames, with the limits of its connections. */
final class ClientPort implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientPort.class);

    /**
     * Maximum number of concurrent calls of one connection. gRPC keeps a call that has ended until the client has read
     * its last frames, so calls of a client that reads nothing would accumulate.
     */
    static final int CALLS_PER_CONNECTION = 1_000;

    private static final int MAX_MESSAGE_BYTES = 8 << 20;
    private static final int MAX_HEADER_BYTES = 8 << 10;

    /** Minutes without a call after which a connection is closed. gRPC channels open a new one when they need it. */
    private static final int IDLE_MINUTES = 5;

    static {
        GrpcLogFilters.install();
    }

    private final Endpoint address;
    private final boolean allowsPlainFrames;
    private final GatewayMetrics gateway;
    private final LogLimit failures = new LogLimit();
    private final CallGuard guard;
    private final ClientConnections connections;
    private final ClientEventLoops eventLoops;
    private @Nullable Server server;

    ClientPort(NodeConfig config, NodeSecurity security, ClusterDirectory directory, GatewayMetrics gateway) {
        LimitMetrics metrics = gateway.limits();
        this.gateway = gateway;
        this.allowsPlainFrames = config.sessions().plainFrames();
        this.address = config.self().client();
        this.guard = security.guard();
        int sockets = FileDescriptors.connections(config.limits().counts().connections());
        this.connections = new ClientConnections(
                config.security().quotas(),
                new ConnectionReserve(sockets, FileDescriptors.reserve(sockets)),
                metrics,
                () -> security.policy().get().isEnabled());
        this.eventLoops = new ClientEventLoops(
                config.self().name(),
                sockets,
                metrics,
                connections,
                new Relays(config, directory::members, HostAddresses.SYSTEM, sockets, metrics),
                security.tls().client());
    }

    /** Serves the sessions over both transports, and the other services over gRPC. */
    void open(ServerServiceDefinition sessions, List<ServerServiceDefinition> services) throws IOException {
        PlainService plain = new PlainService(
                ServerInterceptors.intercept(sessions, guard, connections),
                MAX_MESSAGE_BYTES,
                MAX_HEADER_BYTES,
                gateway::plainFramesChosen,
                this::streamFailed);
        server = eventLoops
                .use(
                        NettyServerBuilder.forAddress(address.resolve()),
                        allowsPlainFrames ? Optional.of(plain) : Optional.empty())
                .directExecutor()
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(MAX_HEADER_BYTES)
                // A connection without a stream uses a socket too, and limits.connections does not count it.
                .maxConnectionIdle(IDLE_MINUTES, TimeUnit.MINUTES)
                .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION)
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .intercept(guard)
                .intercept(connections) // runs first
                .addService(sessions)
                .addServices(services)
                .build()
                .start();
    }

    private void streamFailed(Throwable cause) {
        FatalErrors.report(cause);
        gateway.streamFailed();
        if (failures.admits(cause.getClass().getName())) {
            LOG.warn("stream failed", cause);
        }
    }

    /** Returns the HTTP API for its port. Its connections count for the limits of this one. */
    HttpPort.Extension share(HttpApi api) throws UnknownHostException {
        return api.extension(eventLoops::admitHttp, eventLoops::spare);
    }

    /** Accepts no more connections, and no more calls over gRPC. */
    void stop() {
        if (server != null) {
            server.shutdown();
        }
    }

    @Override
    public void close() {
        if (server != null) {
            server.shutdownNow();
        }
        eventLoops.close();
    }
}
