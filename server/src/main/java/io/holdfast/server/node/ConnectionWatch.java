// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import io.holdfast.server.gateway.ClientConnection;
import io.holdfast.server.metrics.LimitMetrics;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection at the client port that begins no call, or that sends much without valid credentials. It is the
 * first handler of the connection.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
final class ConnectionWatch extends ChannelInboundHandlerAdapter {
    /** Time for the handshakes of TLS and HTTP/2, and for the headers of the first call. */
    private static final long HANDSHAKE_SECONDS = 10;

    /** Bytes that a connection may send without valid credentials. gRPC would buffer 8 MiB for each of its calls. */
    private static final long UNTRUSTED_BYTES = 256 << 10;

    /** Further bytes for each second. Other nodes and health checks poll without credentials. */
    private static final long UNTRUSTED_BYTES_PER_SECOND = 1 << 10;

    private final long begun = System.nanoTime();
    private final ClientConnection connection;
    private final LimitMetrics metrics;
    private @Nullable Future<?> deadline;
    private long bytes;

    ConnectionWatch(ClientConnection connection, LimitMetrics metrics) {
        this.connection = connection;
        this.metrics = metrics;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        deadline = context.executor().schedule(() -> closeIfUnused(context), HANDSHAKE_SECONDS, TimeUnit.SECONDS);
        context.fireChannelActive();
    }

    private void closeIfUnused(ChannelHandlerContext context) {
        if (!connection.isUsed()) {
            metrics.refused("handshake-seconds");
            context.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (deadline != null) {
            deadline.cancel(false);
        }
        context.fireChannelInactive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object data) {
        if (!connection.isTrusted()
                && bytes
                        > UNTRUSTED_BYTES
                                + UNTRUSTED_BYTES_PER_SECOND
                                        * TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun)) {
            ReferenceCountUtil.release(data);
            metrics.refused("unauthenticated-bytes");
            context.close();
            return;
        }
        bytes += ((ByteBuf) data).readableBytes();
        context.fireChannelRead(data);
    }
}
