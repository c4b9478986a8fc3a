// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.tls;

import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.util.concurrent.TimeUnit;

/**
 * Delays the closing of a connection after a failed handshake, and discards its data meanwhile. Closing a socket with
 * unread data resets the connection, and the peer may then miss the alert with the reason.
 */
final class LingeringClose extends ChannelDuplexHandler {
    private final long millis;
    private boolean lingering;

    LingeringClose(long millis) {
        this.millis = millis;
    }

    /** Begins to discard data. Only the event loop of the connection may call this method. */
    void begin() {
        lingering = true;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object data) {
        if (lingering) {
            ReferenceCountUtil.release(data);
        } else {
            context.fireChannelRead(data);
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the promise reports the result
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        if (lingering && context.channel().isActive() && !context.executor().isShuttingDown()) {
            context.executor().schedule(() -> context.close(promise), millis, TimeUnit.MILLISECONDS);
        } else {
            context.close(promise);
        }
    }
}
