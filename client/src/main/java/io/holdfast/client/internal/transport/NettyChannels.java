// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.SingleThreadIoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.handler.proxy.HttpProxyHandler;
import io.holdfast.client.internal.concurrent.ClientThreads;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates channels that share one event loop of the client. So no other code of the process, including other
 * gRPC calls, can delay the keep-alives. The connections do not use the JVM's proxy settings.
 */
public final class NettyChannels implements Channels {
    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
    /**
     * Time without any message after which gRPC probes a connection. The connection ends if there is no answer within
     * twice this time. Keep-alives detect a failed node much earlier. The probes detect a failed connection to a node
     * that sends no notices. 10 s is the minimum of gRPC, and long enough for a probe that waits behind data on a slow
     * link.
     */
    private static final long PROBE_SECONDS = 10;
    /** Maximum size of a received message. It is large, because the server limits the size of its answers. */
    static final int MOST_INBOUND_BYTES = 256 << 20;

    private static final long CLOSE_SECONDS = 1;

    /**
     * Allocator without a pool. Threads of the application encode requests into buffers, and a pool would leave a cache
     * in their thread locals. The cache would keep the class loader of the client for as long as the thread exists.
     */
    private static final ByteBufAllocator BUFFERS = new UnpooledByteBufAllocator(true, true);

    private static final ByteBufAllocator PLAIN_BUFFERS = new PlainBuffers();

    private final DeclinedRoutes declined = new DeclinedRoutes();
    private final ClientThreads threads = new ClientThreads(null);
    private final EventLoop loop;
    private final HostNames names;
    private final Observers observers;
    private final ChannelSecurity security;
    private int windowBytes;

    /**
     * Creates the event loop.
     *
     * @param name the name of its thread
     */
    public NettyChannels(String name, Observers observers, ChannelSecurity security) {
        this(name, observers, security, InetAddress::getAllByName);
    }

    NettyChannels(String name, Observers observers, ChannelSecurity security, HostNames.Resolver resolver) {
        this.security = security;
        this.observers = observers;
        // Not an event loop group, because the shutdown of a group starts a global thread, which ends a second later.
        this.loop = new SingleThreadIoEventLoop(null, threads.named(name), NioIoHandler.newFactory());
        this.names = new HostNames(name + "-names", resolver, System::nanoTime);
    }

    /**
     * Fixes the bytes that a node may send on a call before the client reads them; otherwise gRPC adapts them. Must be
     * called before the first channel is opened.
     */
    public NettyChannels withWindow(int bytes) {
        windowBytes = bytes;
        return this;
    }

    @Override
    public ManagedChannel open(Route route, ConnectProgress progress) {
        ChannelSecurity.Current secured = security.current(NodeAddress.parse(route.address()));
        return grpc(route, progress, secured).intercept(observers).build();
    }

    @Override
    public io.grpc.Channel forStreams(Route route, ConnectProgress progress) {
        return ClientInterceptors.intercept(new StreamChannel(route, progress), observers);
    }

    private NettyChannelBuilder grpc(Route route, ConnectProgress progress, ChannelSecurity.Current secured) {
        NodeAddress node = NodeAddress.parse(route.address());
        NodeAddress entry = NodeAddress.parse(route.entry());
        // Unresolved, so that ConnectHandler resolves the name instead of gRPC.
        NettyChannelBuilder builder =
                NettyChannelBuilder.forAddress(InetSocketAddress.createUnresolved(node.host(), node.port()));
        return secured.configure(windowBytes == 0 ? builder : builder.flowControlWindow(windowBytes))
                .eventLoopGroup(loop)
                .channelFactory(() -> connection(entry, route.isRelayed(), progress))
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .withOption(ChannelOption.TCP_NODELAY, true)
                .withOption(ChannelOption.ALLOCATOR, BUFFERS)
                .keepAliveTime(PROBE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(2 * PROBE_SECONDS, TimeUnit.SECONDS)
                .directExecutor()
                .disableRetry()
                .maxInboundMessageSize(MOST_INBOUND_BYTES);
    }

    private final class StreamChannel extends io.grpc.Channel implements StreamCall.Transports {
        private final Route route;
        private final ConnectProgress progress;
        private final NodeAddress node;
        private final NodeAddress entry;
        private final ChannelSecurity.Current secured;

        StreamChannel(Route route, ConnectProgress progress) {
            this.route = route;
            this.progress = progress;
            this.node = NodeAddress.parse(route.address());
            this.entry = NodeAddress.parse(route.entry());
            this.secured = security.current(node);
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            return new StreamCall<>(method, options, secured.authorization, loop, this);
        }

        @Override
        public String authority() {
            return route.address();
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // a failed registration fails the connect
        public @Nullable Channel connect(PlainOffer offer) {
            if (declined.contains(route, System.nanoTime())) {
                return null;
            }
            Channel socket = connection(entry, route.isRelayed(), progress);
            loop.register(socket);
            try {
                socket.config().setAllocator(PLAIN_BUFFERS).setConnectTimeoutMillis(CONNECT_TIMEOUT_MILLIS);
                socket.config().setOption(ChannelOption.TCP_NODELAY, true);
                secured.secure(socket, node);
                socket.pipeline().addLast(offer);
            } catch (RuntimeException e) {
                socket.close();
                throw e;
            }
            socket.connect(InetSocketAddress.createUnresolved(node.host(), node.port()))
                    .addListener(result -> {
                        if (!result.isSuccess()) {
                            offer.fail(socket, result.cause());
                        }
                    });
            return socket;
        }

        @Override
        public void declined() {
            declined.add(route, System.nanoTime());
        }

        @Override
        public ManagedChannel openGrpc() {
            ManagedChannel channel = grpc(route, progress, secured).build();
            progress.beginAgain();
            return channel;
        }
    }

    /**
     * Relies on both transports, which write a message at once or on the event loop, and on the event loop, which runs
     * its tasks in their order.
     */
    @Override
    public void afterSending(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) { // the client is closed
            task.run();
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delayNanos) {
        return loop.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public String failure(Status status, ConnectProgress.Step step) {
        return security.failure(status, step);
    }

    @Override
    public boolean hasFixedToken() {
        return security.hasFixedToken();
    }

    private Channel connection(NodeAddress entry, boolean isRelayed, ConnectProgress progress) {
        Channel connection = new SharedSocket();
        connection.pipeline().addFirst(new ConnectHandler(entry, names, progress));
        if (isRelayed) {
            var proxy = new HttpProxyHandler(InetSocketAddress.createUnresolved(entry.host(), entry.port()));
            connection.pipeline().addLast(proxy, new PendingRelay(proxy));
        }
        return connection;
    }

    /** Ends the event loop. Waits until its thread has ended. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the method waits for the end of the thread
    public void close() {
        names.close();
        loop.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS);
        threads.awaitEnd(TimeUnit.SECONDS.toNanos(2 * CLOSE_SECONDS));
    }
}
