// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.http;

import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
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
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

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
    private final AtomicInteger open = new AtomicInteger();

    /** Connections without a request, oldest first. Only the event loop uses them. */
    private final Set<Channel> silent = new LinkedHashSet<>();

    /** Answers requests. It runs on the event loop, and must not block. */
    public interface Handler {
        /** Returns the response to a request. */
        CompletableFuture<WebResponse> handle(WebRequest request);
    }

    /** Opens the port. */
    public HttpPort(Endpoint address, Optional<PortTls> tls, LimitMetrics metrics, Handler handler) throws IOException {
        InetSocketAddress local = address.resolve();
        this.metrics = metrics;
        metrics.watch(LIMIT, CONNECTIONS, open, AtomicInteger::get);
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
        silent.add(connection);
        connection.closeFuture().addListener(closed -> {
            silent.remove(connection);
            open.decrementAndGet();
        });
        HttpExchange exchange = new HttpExchange(handler, () -> silent.remove(connection));
        connection.pipeline().addLast(new HttpServerCodec(HEADER_BYTES, HEADER_BYTES, HEADER_BYTES), exchange);
        tls.ifPresent(secure -> secure.accept(connection, "http/1.1", exchange::verified));
        if (open.incrementAndGet() > CONNECTIONS) {
            metrics.refused(LIMIT);
            Channel oldest = silent.iterator().next();
            silent.remove(oldest);
            oldest.pipeline().firstContext().close(); // without the delays of TLS
        }
    }

    @Override
    public void close() {
        listening.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
        // NIO frees the port only when the event loop runs again.
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
