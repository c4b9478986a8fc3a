// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.grpc.netty.shaded.io.netty.bootstrap.Bootstrap;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import io.holdfast.protocol.v1.Member;
import io.holdfast.server.config.AdvertisedAddresses;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.connection.ClientConnection;
import io.holdfast.server.metrics.LimitMetrics;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects clients to the client ports of other members, like an HTTP proxy that knows only these addresses ({@code
 * docs/design/client.md}). It passes bytes on, so TLS and credentials stay between the client and the member.
 *
 * <p>Safe for any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // listeners handle the results
final class Relays {
    static final String LIMIT = "relays";

    /** Maximum time for the look-up of a member and the connection to it. */
    private static final long CONNECT_SECONDS = 3;

    private final NodeConfig config;
    private final Supplier<List<Member>> members;
    private final HostAddresses names;
    private final LimitMetrics metrics;
    private final int limit;
    private final AtomicInteger open = new AtomicInteger();

    /** @param connections maximum number of sockets of the client port */
    Relays(
            NodeConfig config,
            Supplier<List<Member>> members,
            HostAddresses names,
            int connections,
            LimitMetrics metrics) {
        this.config = config;
        this.members = members;
        this.names = names;
        this.metrics = metrics;
        // A member counts all relays for the address of this node, which needs connections for itself too.
        int perAddress = config.security().quotas().connectionsPerAddress();
        this.limit = (perAddress == 0 ? connections : Math.min(connections, perAddress)) / 2;
        metrics.watch(LIMIT, limit, open, AtomicInteger::get);
    }

    /** Returns the number of connections to other members. */
    int size() {
        return open.get();
    }

    /** Returns whether this node advertises the address. */
    boolean isSelf(String address) {
        return nodeAt(address).filter(config.self().name()::equals).isPresent();
    }

    /** Returns the member with that address, or else the node of the configuration, which may be a learner. */
    private Optional<String> nodeAt(String address) {
        return members.get().stream()
                .filter(member -> member.getAddress().equals(address))
                .map(Member::getNode)
                .findFirst()
                .or(() -> config.members().stream()
                        .filter(node -> node.advertised().client().toString().equals(address))
                        .map(MemberConfig::name)
                        .findFirst());
    }

    /** Connects a client to another member, or refuses it. Runs on the event loop of the client. */
    void begin(Channel client, ClientConnection connection, String address) {
        Optional<String> node = nodeAt(address);
        String refusal = connection.beginCall();
        if (node.isEmpty()) {
            refuse(client, "403 No member has this address");
        } else if (refusal != null) {
            refuse(client, "429 " + refusal);
        } else if (open.incrementAndGet() > limit) {
            open.decrementAndGet();
            metrics.refused(LIMIT);
            refuse(client, "503 This node has reached its limit of " + limit + " relayed connections (" + LIMIT + ")");
        } else {
            client.closeFuture().addListener(closed -> open.decrementAndGet());
            hold(client);
            Endpoint target = config.routeTo(node.get())
                    .map(AdvertisedAddresses.Route::client)
                    .orElseGet(() -> Endpoint.parse(address));
            lookUp(target, client.eventLoop())
                    .whenCompleteAsync((found, failure) -> connect(client, node.get(), found), client.eventLoop());
        }
    }

    private CompletableFuture<InetSocketAddress> lookUp(Endpoint target, EventLoop loop) {
        CompletableFuture<InetSocketAddress> address =
                names.of(target.host()).thenApply(found -> new InetSocketAddress(found.get(0), target.port()));
        if (!address.isDone()) {
            var _ = loop.schedule(() -> address.cancel(false), CONNECT_SECONDS, TimeUnit.SECONDS);
        }
        return address;
    }

    private void connect(Channel client, String node, @Nullable InetSocketAddress target) {
        String failed = "502 " + config.self().name() + " cannot reach " + node;
        if (target == null || !client.isActive()) {
            refuse(client, failed + ": its name is not resolved");
            return;
        }
        ChannelFuture connecting = new Bootstrap()
                .group(client.eventLoop())
                .channel(client.getClass())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) TimeUnit.SECONDS.toMillis(CONNECT_SECONDS))
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(new RelayEnd(client, /* isClient= */ false))
                .connect(target);
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                refuse(client, failed);
            } else if (!client.isActive()) {
                connecting.channel().close();
            } else {
                client.pipeline()
                        .replace(Waiting.class, "relay", new RelayEnd(connecting.channel(), /* isClient= */ true));
                accept(client);
            }
        });
    }

    /** Closes the connection of a client that sends before it has its answer, or that fails. */
    private static final class Waiting extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object data) {
            ReferenceCountUtil.release(data);
            context.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }

    private static void hold(Channel client) {
        client.pipeline().addLast(new Waiting());
    }

    /** Reports that the connection now leads to the member. */
    static void accept(Channel client) {
        answer(client, "200 OK");
    }

    /** Sends the code and the reason of an HTTP status, and closes the connection. */
    static void refuse(Channel client, String status) {
        hold(client);
        answer(client, status + "\r\nContent-Length: 0").addListener(ChannelFutureListener.CLOSE);
    }

    private static ChannelFuture answer(Channel client, String head) {
        return client.writeAndFlush(Unpooled.copiedBuffer("HTTP/1.1 " + head + "\r\n\r\n", StandardCharsets.US_ASCII));
    }
}
