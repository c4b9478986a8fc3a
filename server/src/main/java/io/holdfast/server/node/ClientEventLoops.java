// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.IoHandlerFactory;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollIoHandler;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollServerSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import io.holdfast.server.gateway.connection.ClientConnection;
import io.holdfast.server.gateway.connection.ClientConnections;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.metrics.LogLimit;
import io.holdfast.server.plain.PlainService;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.server.tls.PortTls;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Event loops of the client port. They close TCP connections above a limit as soon as these are accepted: each
 * connection uses a file descriptor, even without a stream, and a node without file descriptors cannot open the files
 * of its log and its store. They register the other connections with {@link ClientConnections}, and close those
 * that begin no call.
 */
final class ClientEventLoops implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClientEventLoops.class);

    /** Delay before a connection is closed. A client that reads again until then receives the status of its stream. */
    private static final long CLOSE_MILLIS = 1_000;

    /** Time for the handshakes of TLS and HTTP/2, and for the headers of the first call. */
    private static final long HANDSHAKE_SECONDS = 10;

    /** Half of Netty's default. The results of each entry wake all loops that serve its clients. */
    private static final int LOOPS = Math.max(2, Runtime.getRuntime().availableProcessors());

    private final int limit;
    private final Relays relays;
    private final LimitMetrics metrics;
    private final ClientConnections connections;
    private final Optional<PortTls> tls;
    private final boolean epoll = Epoll.isAvailable(); // the same choice as in gRPC
    private final LogLimit refusals = new LogLimit();
    private final AtomicInteger open = new AtomicInteger();
    private final EventLoopGroup accepting;
    private final EventLoopGroup serving;
    private final Map<EventLoop, HandshakeQueue> handshakes = new ConcurrentHashMap<>();

    /**
     * @param node the name of the node
     * @param limit maximum number of open connections
     */
    ClientEventLoops(
            String node,
            int limit,
            LimitMetrics metrics,
            ClientConnections connections,
            Relays relays,
            Optional<PortTls> tls) {
        this.relays = relays;
        this.tls = tls;
        this.limit = limit;
        this.metrics = metrics;
        this.connections = connections;
        this.accepting = new MultiThreadIoEventLoopGroup(1, NodeThreads.forEventLoops("accepting-" + node), handlers());
        this.serving =
                new MultiThreadIoEventLoopGroup(LOOPS, NodeThreads.forEventLoops("clients-" + node), handlers()) {
                    // gRPC calls this method for a connection that has its event loop already.
                    @Override
                    public ChannelFuture register(Channel connection) {
                        return connection.newSucceededFuture();
                    }
                };
        metrics.watch(ClientConnections.LIMIT, limit, this, ClientEventLoops::sockets);
    }

    private IoHandlerFactory handlers() {
        return epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    }

    /** Sets these event loops in the builder of a server, which gets the connections that do not use plain frames. */
    NettyServerBuilder use(NettyServerBuilder builder, Optional<PlainService> plain) {
        return builder.channelFactory(() -> listeningChannel(plain))
                // Set earlier, also for relays. gRPC would log a stack trace if its first write had closed the socket.
                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                .bossEventLoopGroup(accepting)
                .workerEventLoopGroup(serving);
    }

    private ServerChannel listeningChannel(Optional<PlainService> plain) {
        ServerChannel channel = epoll ? new EpollServerSocketChannel() : new NioServerSocketChannel();
        // Gets each connection in place of gRPC, which would send its first frame before the client's first bytes.
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object accepted) {
                Channel connection = (Channel) accepted;
                ClientConnection known = admit(connection, connection.remoteAddress());
                if (known == null) {
                    connection.unsafe().closeForcibly();
                } else {
                    begin(connection, known, context.pipeline().lastContext(), plain);
                }
            }
        });
        return channel;
    }

    /** Registers a connection of the HTTP API. Its key has no port, because a gRPC client may use the same one. */
    @Nullable
    ClientConnection admitHttp(Channel connection) {
        return admit(
                connection,
                connection.remoteAddress() instanceof InetSocketAddress peer
                        ? new InetSocketAddress(peer.getAddress(), 0)
                        : null);
    }

    /**
     * Registers an accepted connection. Returns null if it is above a limit.
     *
     * @param peer null if the client has already reset the connection
     */
    private @Nullable ClientConnection admit(Channel connection, @Nullable SocketAddress peer) {
        int sockets = sockets();
        if (sockets - connections.reserve() >= limit) {
            metrics.refused(ClientConnections.LIMIT);
            if (refusals.admits(ClientConnections.LIMIT)) { // the client cannot learn the reason
                LOG.warn("closing new connections limit={}: raise limits.connections and ulimit -n", limit);
            }
            return null;
        }
        ClientConnection known = peer == null ? null : connections.accepted(peer, sockets, () -> closeSoon(connection));
        if (peer == null || known == null) {
            return null;
        }
        open.incrementAndGet();
        var _ = connection.closeFuture().addListener(closed -> {
            open.decrementAndGet();
            connections.closed(peer, known);
        });
        return known;
    }

    /** Returns the number of unused sockets that HTTP connections may use until their first request. */
    int spare() {
        return Math.max(0, limit - sockets()) / 8;
    }

    private int sockets() {
        return open.get() + relays.size();
    }

    /** @param grpc the handler of the listening channel that passes a connection to gRPC */
    private void begin(
            Channel connection, ClientConnection known, ChannelHandlerContext grpc, Optional<PlainService> plain) {
        ChannelInboundHandler acceptor = (ChannelInboundHandler) grpc.handler();
        EventLoop loop = serving.next();
        known.runsOn(loop);
        connection.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        HandshakeQueue queue = handshakes.computeIfAbsent(loop, ClientEventLoops::handshakesOf);
        Runnable toGrpc = () -> {
            try {
                acceptor.channelRead(grpc, connection);
            } catch (Exception e) {
                close(connection);
            }
        };
        connection.pipeline().addLast(new FirstBytes(relays, known, queue, () -> {
            // These must come before gRPC: Netty skips a handler that was added after gRPC's for its first write.
            tls.ifPresent(secure -> secure.accept(connection, "h2", known::verified));
            connection.pipeline().addFirst(new ConnectionWatch(known, metrics));
            plain.ifPresentOrElse(service -> service.accept(connection, toGrpc), toGrpc);
        }));
        var _ = loop.register(connection);
        Future<?> deadline = loop.schedule(() -> closeIfUnused(connection, known), HANDSHAKE_SECONDS, TimeUnit.SECONDS);
        var _ = connection.closeFuture().addListener(closed -> deadline.cancel(false));
    }

    private static HandshakeQueue handshakesOf(EventLoop loop) {
        // Unlike execute, this lets the loop poll its sockets between the tasks.
        return new HandshakeQueue(turn -> {
            var _ = loop.schedule(turn, 0, TimeUnit.NANOSECONDS);
        });
    }

    private void closeIfUnused(Channel connection, ClientConnection known) {
        if (!known.isUsed()) {
            metrics.refused("handshake-seconds");
            close(connection);
        }
    }

    private static void closeSoon(Channel connection) {
        var _ = connection.eventLoop().schedule(() -> close(connection), CLOSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Bypasses the HTTP/2 handler, which would first wait for the streams to end. */
    private static void close(Channel connection) {
        ChannelHandlerContext first = connection.pipeline().firstContext();
        var _ = first == null ? connection.close() : first.close();
    }

    /** Stops the threads without a grace period. */
    @Override
    public void close() {
        var _ = serving.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        accepting
                .shutdownGracefully(0, 1, TimeUnit.SECONDS)
                .awaitUninterruptibly(1, TimeUnit.SECONDS); // frees the port
    }
}
