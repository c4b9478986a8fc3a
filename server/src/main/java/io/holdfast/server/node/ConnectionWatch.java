// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import io.holdfast.server.gateway.connection.ClientConnection;
import io.holdfast.server.metrics.LimitMetrics;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection at the client port that sends much without valid credentials. It is the
 * first handler of the connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
final class ConnectionWatch extends ChannelInboundHandlerAdapter {
    /** Bytes that a connection may send without valid credentials. gRPC would buffer 8 MiB for each of its calls. */
    private static final long UNTRUSTED_BYTES = 256 << 10;

    /** Further bytes for each second. Other nodes and health checks poll without credentials. */
    private static final long UNTRUSTED_BYTES_PER_SECOND = 1 << 10;

    private final long begun = System.nanoTime();
    private final ClientConnection connection;
    private final LimitMetrics metrics;

    ConnectionWatch(ClientConnection connection, LimitMetrics metrics) {
        this.connection = connection;
        this.metrics = metrics;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object data) {
        if (!connection.isTrusted()
                && connection.receivedBytes()
                        > UNTRUSTED_BYTES
                                + UNTRUSTED_BYTES_PER_SECOND
                                        * TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun)) {
            ReferenceCountUtil.release(data);
            metrics.refused("unauthenticated-bytes");
            context.close();
            return;
        }
        connection.received(((ByteBuf) data).readableBytes());
        context.fireChannelRead(data);
    }
}
