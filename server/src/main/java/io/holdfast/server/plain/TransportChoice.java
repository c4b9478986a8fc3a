// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.plain;

import static io.holdfast.protocol.plain.PlainFrames.OFFER;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;

/** Reads the first bytes after TLS, until they are an offer of plain frames or differ from one. */
final class TransportChoice extends ChannelInboundHandlerAdapter {
    private final Runnable plain;
    private final Runnable grpc;
    private int matched;

    /** Each action adds its handlers after this one. Only those of gRPC also receive the bytes that have matched. */
    TransportChoice(Runnable plain, Runnable grpc) {
        this.plain = plain;
        this.grpc = grpc;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf data = (ByteBuf) message;
        while (matched < OFFER.size()
                && data.isReadable()
                && data.getByte(data.readerIndex()) == OFFER.byteAt(matched)) {
            data.skipBytes(1);
            matched++;
        }
        if (matched == OFFER.size()) {
            plain.run();
        } else if (data.isReadable()) {
            grpc.run();
            context.fireChannelRead(
                    Unpooled.wrappedBuffer(OFFER.substring(0, matched).toByteArray()));
        } else {
            data.release();
            return;
        }
        context.fireChannelRead(data);
        context.pipeline().remove(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
    }
}
