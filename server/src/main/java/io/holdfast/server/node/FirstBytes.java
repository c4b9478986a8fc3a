// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.holdfast.server.gateway.connection.ClientConnection;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * First handler of a new connection at the client port. It passes a request for a relay to {@link Relays}, and any
 * other connection to TLS and a transport, when the {@link HandshakeQueue} allows that.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
final class FirstBytes extends ChannelInboundHandlerAdapter {
    private static final int MOST_REQUEST_BYTES = 1 << 10;
    private static final String END = "\r\n\r\n";
    private static final Pattern REQUEST = Pattern.compile("CONNECT ([!-~]+) HTTP/1\\.[01]\r\n.*", Pattern.DOTALL);

    private final Relays relays;
    private final ClientConnection connection;
    private final HandshakeQueue handshakes;
    private final Runnable serve;
    private final StringBuilder request = new StringBuilder();

    /** Bytes that were read before the handshake. Not empty while the connection is in the queue. */
    private final Queue<ByteBuf> early = new ArrayDeque<>(1);

    private Runnable leaveQueue = () -> {};

    /** @param serve adds the handlers with which this node serves the connection */
    FirstBytes(Relays relays, ClientConnection connection, HandshakeQueue handshakes, Runnable serve) {
        this.relays = relays;
        this.connection = connection;
        this.handshakes = handshakes;
        this.serve = serve;
    }

    /** Returns whether the first bytes of a connection are a CONNECT. HTTP/2 begins with 'P', and TLS with 22. */
    static boolean isRequest(ByteBuf first) {
        return first.isReadable() && first.getByte(first.readerIndex()) == 'C';
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf data = (ByteBuf) message;
        if (!early.isEmpty()) {
            early.add(data); // Netty reads the rest of a connection that the client has closed
            return;
        }
        if (request.isEmpty() && !isRequest(data)) {
            serveHere(context, data);
            return;
        }
        while (data.isReadable() && !isComplete() && request.length() < MOST_REQUEST_BYTES) {
            request.append((char) data.readUnsignedByte());
        }
        boolean isEarly = data.isReadable();
        data.release();
        if (isComplete() || request.length() == MOST_REQUEST_BYTES) {
            answer(context, isEarly);
        }
    }

    private boolean isComplete() {
        return request.indexOf(END, request.length() - END.length()) >= 0;
    }

    private void answer(ChannelHandlerContext context, boolean isEarly) {
        Channel client = context.channel();
        Matcher target = REQUEST.matcher(request);
        if (isEarly || !isComplete() || !target.matches()) {
            context.pipeline().remove(this);
            Relays.refuse(
                    client, "400 Send CONNECT in at most " + MOST_REQUEST_BYTES + " bytes, and wait for the answer");
        } else if (relays.isSelf(target.group(1))) {
            Relays.accept(client);
            if (client.isActive()) { // a failed write closes it
                serveHere(context, Unpooled.EMPTY_BUFFER);
            }
        } else {
            context.pipeline().remove(this);
            relays.begin(client, connection, target.group(1));
        }
    }

    private void serveHere(ChannelHandlerContext context, ByteBuf first) {
        if (handshakes.tryBegin()) {
            beginHandshake(context);
            context.pipeline().fireChannelRead(first);
        } else {
            early.add(first);
            context.channel().config().setAutoRead(false);
            leaveQueue = handshakes.add(() -> resume(context));
        }
    }

    private void resume(ChannelHandlerContext context) {
        if (context.channel().isActive()) {
            beginHandshake(context);
            context.channel().config().setAutoRead(true);
            while (!early.isEmpty()) {
                context.pipeline().fireChannelRead(early.remove());
            }
            context.pipeline().fireChannelReadComplete();
        }
    }

    private void beginHandshake(ChannelHandlerContext context) {
        context.pipeline().remove(this);
        serve.run();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        leaveQueue.run();
        early.forEach(ByteBuf::release);
        early.clear();
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
    }
}
