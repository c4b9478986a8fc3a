// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.tls;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/** Passes on the data of a connection only after its handshake, and after the client is verified. */
final class HandshakeGate extends ChannelInboundHandlerAdapter {
    private final Verification verification;
    private final Consumer<Throwable> onFailure;
    private boolean decided;
    private boolean open;

    /** Check of the client. */
    interface Verification {
        void run() throws SSLException;
    }

    /** @param onFailure is called once, before the connection is closed */
    HandshakeGate(Verification verification, Consumer<Throwable> onFailure) {
        this.verification = verification;
        this.onFailure = onFailure;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof SslHandshakeCompletionEvent handshake)) {
            context.fireUserEventTriggered(event);
        } else if (handshake.isSuccess()) {
            decide(context);
        } else if (!decided) { // the TLS handler sends its alert, and closes the connection
            decided = true;
            onFailure.accept(handshake.cause());
        }
    }

    private void decide(ChannelHandlerContext context) {
        if (decided) {
            return;
        }
        decided = true;
        try {
            verification.run();
            open = true;
        } catch (SSLException e) {
            onFailure.accept(e);
            var _ = context.close();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object data) {
        decide(context); // the data may precede the event
        if (open) {
            context.fireChannelRead(data);
        } else {
            ReferenceCountUtil.release(data);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (open) {
            context.fireExceptionCaught(cause);
        } else {
            var _ = context.close();
        }
    }
}
