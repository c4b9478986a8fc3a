// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.holdfast.protocol.plain.PlainFrames;

/** Offers plain frames over a new connection, and reports one result. Only the event loop uses it. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, or reports an exception
final class PlainOffer extends ChannelInboundHandlerAdapter {
    /** Receives the result. The offer closes the connection, unless it is accepted. */
    interface Result {
        /** Adds the handler of the frames to the connection. */
        void accepted(SharedSocket socket);

        /** Handles a peer that has sent other bytes. */
        void declined();

        /** Handles a peer that has closed the connection without an answer, for example a proxy without a node. */
        void closed();

        void failed(Throwable cause);
    }

    private final Result result;
    private boolean isDecided;

    PlainOffer(Result result) {
        this.result = result;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.writeAndFlush(Unpooled.wrappedBuffer(PlainFrames.OFFER.toByteArray()));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf data = (ByteBuf) message;
        if (isDecided || !data.isReadable()) {
            data.release();
        } else if (data.getByte(data.readerIndex()) == PlainFrames.PING) {
            isDecided = true;
            result.accepted((SharedSocket) context.channel());
            context.fireChannelRead(data);
            context.pipeline().remove(this);
        } else {
            data.release();
            decide(context.channel(), result::declined);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        decide(context.channel(), result::closed);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(context.channel(), cause);
    }

    /** Handles a failure of the connection, also before it is established. */
    void fail(Channel socket, Throwable cause) {
        decide(socket, () -> result.failed(cause));
    }

    private void decide(Channel socket, Runnable report) {
        boolean isFirst = !isDecided;
        isDecided = true;
        socket.close();
        if (isFirst) {
            report.run();
        }
    }
}
