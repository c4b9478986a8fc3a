// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/**
 * Passes the bytes of one connection of a relay to the other, on the event loop of both. It reads only while the other
 * connection can send, so a relay holds at most Netty's 64 KiB and one read in each direction.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes its connection
final class RelayEnd extends ChannelInboundHandlerAdapter {
    /** Time in which the other connection may send its last bytes. */
    private static final long CLOSE_SECONDS = 1;

    private final Channel other;
    private boolean awaitsFirstByte;

    /** @param isClient whether this is the connection of the client, and not that of the member */
    RelayEnd(Channel other, boolean isClient) {
        this.other = other;
        this.awaitsFirstByte = isClient;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf data = (ByteBuf) message;
        // A chain of relays would let one connection use all sockets of the cluster.
        if (awaitsFirstByte && FirstBytes.isRequest(data)) {
            data.release();
            context.close();
            return;
        }
        awaitsFirstByte &= !data.isReadable();
        other.write(data);
        context.channel().config().setAutoRead(other.isWritable());
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        other.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        other.config().setAutoRead(context.channel().isWritable());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        other.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        context.executor().schedule(() -> other.close(), CLOSE_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
