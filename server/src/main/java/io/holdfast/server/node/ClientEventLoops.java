// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerFactory;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import io.holdfast.server.gateway.ClientConnection;
import io.holdfast.server.gateway.ClientConnections;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.tls.PortTls;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Event loops of the client port. They close TCP connections above a limit as soon as these are accepted: each
 * connection uses a file descriptor, even without a stream, and a node without file descriptors cannot open the files
 * of its log and its store. They register the other connections with {@link ClientConnections}.
 */
final class ClientEventLoops implements AutoCloseable {
    /** Name of the limit. Only metrics show it: a TCP connection is closed before the client can receive a refusal. */
    static final String LIMIT = "tcp-connections";
    /** Delay before a connection is closed. A client that reads again until then receives the status of its stream. */
    private static final long CLOSE_MILLIS = 1_000;

    private final int limit;
    private final LimitMetrics metrics;
    private final ClientConnections connections;
    private final Optional<PortTls> tls;
    private final boolean epoll = Epoll.isAvailable(); // the same choice as in gRPC
    private final AtomicInteger open = new AtomicInteger();
    private final EventLoopGroup accepting;
    private final EventLoopGroup serving;

    /**
     * @param node the name of the node
     * @param limit maximum number of open connections
     */
    ClientEventLoops(
            String node, int limit, LimitMetrics metrics, ClientConnections connections, Optional<PortTls> tls) {
        this.tls = tls;
        this.limit = limit;
        this.metrics = metrics;
        this.connections = connections;
        this.accepting =
                new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("accepting-" + node, true), handlers());
        this.serving = new MultiThreadIoEventLoopGroup(new DefaultThreadFactory("clients-" + node, true), handlers());
        metrics.watch(LIMIT, limit, open, AtomicInteger::get);
    }

    private IoHandlerFactory handlers() {
        return epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    /** Sets these event loops in the builder of a server. */
    NettyServerBuilder use(NettyServerBuilder builder) {
        return builder.channelFactory(this::listeningChannel)
                .bossEventLoopGroup(accepting)
                .workerEventLoopGroup(serving);
    }

    private ServerChannel listeningChannel() {
        ServerChannel channel = epoll ? new EpollServerSocketChannel() : new NioServerSocketChannel();
        // Must get each connection before gRPC: Netty skips a handler that was added after gRPC's for its first write.
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                Channel connection = (Channel) accepted;
                if (admit(connection)) {
                    context.fireChannelRead(connection);
                } else {
                    connection.unsafe().closeForcibly();
                }
            }
        });
        return channel;
    }

    /** Prepares an accepted connection. Returns false if it is above a limit. */
    private boolean admit(Channel connection) {
        if (open.get() - connections.reserve() >= limit) { // only the accepting thread adds connections
            metrics.refused(LIMIT);
            return false;
        }
        SocketAddress peer = connection.remoteAddress(); // null if the client has already reset the connection
        ClientConnection known = peer == null ? null : connections.accepted(peer, () -> closeSoon(connection));
        if (peer == null || known == null) {
            return false;
        }
        open.incrementAndGet();
        ChannelFuture unused = connection.closeFuture().addListener(closed -> {
            open.decrementAndGet();
            connections.closed(peer, known);
        });
        tls.ifPresent(secure -> secure.accept(connection, "h2", known::verified));
        connection.pipeline().addFirst(new ConnectionWatch(known, metrics));
        return true;
    }

    private static void closeSoon(Channel connection) {
        Future<?> unused =
                connection.eventLoop().schedule(() -> close(connection), CLOSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Bypasses the HTTP/2 handler, which would first wait for the streams to end. */
    private static void close(Channel connection) {
        ChannelHandlerContext first = connection.pipeline().firstContext();
        ChannelFuture unused = first == null ? connection.close() : first.close();
    }

    /** Stops the threads without a grace period. */
    @Override
    public void close() {
        Future<?> unused = accepting.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        unused = serving.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
