// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.http;

import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpServerCodec;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.server.tls.PortTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** HTTP port of a node. One event loop serves all its connections. */
public final class HttpPort implements AutoCloseable {
    /** Maximum size of the request line, and of all headers. */
    static final int HEADER_BYTES = 8 << 10;

    /** Maximum number of connections. Above it, the oldest one without a request is closed. */
    static final int CONNECTIONS = 256;

    private static final String LIMIT = "http-connections";

    private final EventLoopGroup loop;
    private final Channel listening;
    private final LimitMetrics metrics;
    private final Extension extension;

    /** All connections, including those that the extension has kept. */
    private final Set<Channel> all = ConcurrentHashMap.newKeySet();

    private final Set<Channel> open = ConcurrentHashMap.newKeySet();

    /** Connections without a request, oldest first. Only the event loop uses them. */
    private final Set<Channel> silent = new LinkedHashSet<>();

    /** Answers requests. It runs on the event loop, and must not block. */
    public interface Handler {
        /** Returns the response to a request. */
        CompletableFuture<WebResponse> handle(WebRequest request);
    }

    /**
     * Receives the messages of each connection before the {@link Handler}, and may keep the connection.
     *
     * @param spare number of further connections without a request, because its clients may open many at once
     */
    public record Extension(IntSupplier spare, Function<Connection, ChannelHandler> handlers) {}

    /**
     * Connection, as an extension uses it.
     *
     * @param certificate returns the certificate that TLS has verified; null if there is none
     * @param release frees the connection from the limit and the deadline of the port
     */
    public record Connection(Supplier<@Nullable X509Certificate> certificate, Runnable release) {}

    /** Opens the port without an extension. */
    public HttpPort(Endpoint address, Optional<PortTls> tls, LimitMetrics metrics, Handler handler) throws IOException {
        this(address, tls, metrics, handler, new Extension(() -> 0, connection -> new ChannelInboundHandlerAdapter()));
    }

    /** Opens the port. */
    public HttpPort(Endpoint address, Optional<PortTls> tls, LimitMetrics metrics, Handler handler, Extension extension)
            throws IOException {
        this.extension = extension;
        InetSocketAddress local = address.resolve();
        this.metrics = metrics;
        metrics.watch(LIMIT, (long) CONNECTIONS + extension.spare.getAsInt(), open, Set::size);
        this.loop = new MultiThreadIoEventLoopGroup(
                1, NodeThreads.forEventLoops("http-" + address.port()), NioIoHandler.newFactory());
        ChannelFuture bound = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        accept(connection, tls, handler);
                    }
                })
                .bind(local)
                .awaitUninterruptibly();
        this.listening = bound.channel();
        if (!bound.isSuccess()) {
            close();
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of a connection
    private void accept(Channel connection, Optional<PortTls> tls, Handler handler) {
        all.add(connection);
        silent.add(connection);
        connection.closeFuture().addListener(closed -> {
            silent.remove(connection);
            open.remove(connection);
            all.remove(connection);
        });
        HttpExchange exchange = new HttpExchange(handler, () -> silent.remove(connection));
        ChannelHandler first = extension.handlers.apply(new Connection(exchange::certificate, () -> {
            if (open.remove(connection)) {
                silent.remove(connection);
                exchange.cancelDeadline();
            }
        }));
        connection.pipeline().addLast(new HttpServerCodec(HEADER_BYTES, HEADER_BYTES, HEADER_BYTES), first, exchange);
        tls.ifPresent(secure -> secure.accept(connection, "http/1.1", exchange::verified));
        open.add(connection);
        if (open.size() > CONNECTIONS + extension.spare.getAsInt()) {
            metrics.refused(LIMIT);
            Channel oldest = silent.iterator().next();
            silent.remove(oldest);
            oldest.pipeline().firstContext().close(); // without the delays of TLS
        }
    }

    @Override
    public void close() {
        listening.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
        // An event loop that stops while it runs tasks leaves its connections open.
        all.forEach(connection -> {
            var _ = connection.close();
        });
        // NIO frees the port only when the event loop runs again.
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
