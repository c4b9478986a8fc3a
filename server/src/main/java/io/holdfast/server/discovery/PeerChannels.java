// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.discovery;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.SingleThreadIoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.remote.ReconnectingChannel;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.server.tls.PortTls;
import io.holdfast.tls.TlsContext;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Channels to the client ports of other nodes, one for each name. Safe for any thread. */
public final class PeerChannels implements AutoCloseable {
    private record Open(Endpoint address, MemberResolver resolver, ReconnectingChannel channel) {}

    private final Map<String, Open> channels = new HashMap<>();
    private final Optional<PortTls> tls;
    private final HostAddresses names;

    /** Thread of all channels. The default pools of gRPC belong to the whole JVM, and would outlive the node. */
    private final SingleThreadIoEventLoop loop =
            new SingleThreadIoEventLoop(null, NodeThreads.forEventLoops("peer-calls"), NioIoHandler.newFactory());

    private boolean closed;

    public PeerChannels(Optional<PortTls> tls, HostAddresses names) {
        this.names = names;
        this.tls = tls;
    }

    /**
     * Returns a channel that connects to the present address of the host, without a back-off. Its calls fail if these
     * channels are closed.
     */
    public synchronized Channel to(String node, Endpoint address) {
        Optional<TlsContext> context = tls.map(PortTls::context);
        Open open = channels.get(node);
        if (open == null || !open.address().equals(address)) {
            if (open != null) {
                open.channel().close();
            }
            MemberResolver resolver = new MemberResolver(address, names);
            open = new Open(address, resolver, new ReconnectingChannel(() -> connect(address, resolver, context)));
            channels.put(node, open);
        } else if (open.resolver().takeMove()) {
            open.channel().reconnect();
        }
        if (closed) {
            open.channel().close();
        }
        return open.channel();
    }

    @SuppressWarnings("deprecation") // the replacement is a registry of resolvers for the whole process
    private ManagedChannel connect(Endpoint address, MemberResolver resolver, Optional<TlsContext> context) {
        NettyChannelBuilder channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                .nameResolverFactory(resolver)
                .eventLoopGroup(loop)
                .channelType(NioSocketChannel.class)
                .directExecutor()
                .offloadExecutor(loop);
        context.ifPresentOrElse(secure -> channel.sslContext(secure.forChannel()), channel::usePlaintext);
        return channel.build();
    }

    @Override
    public synchronized void close() {
        closed = true;
        channels.values().forEach(open -> open.channel().close());
        var _ = loop.shutdownGracefully(100, 1_000, TimeUnit.MILLISECONDS); // after the calls have failed
    }
}
