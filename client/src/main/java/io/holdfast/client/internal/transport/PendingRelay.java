// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.handler.proxy.HttpProxyHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;

/**
 * Lets TLS close a connection whose relay has not answered. The proxy handler holds back all writes until then, so TLS
 * would wait 3 s for its closing alert, and log a warning. This handler stands between the two.
 */
final class PendingRelay extends ChannelOutboundHandlerAdapter {
    private final HttpProxyHandler proxy;

    PendingRelay(HttpProxyHandler proxy) {
        this.proxy = proxy;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the promise reports the result
    public void write(ChannelHandlerContext context, Object data, ChannelPromise promise) {
        SslHandler tls = proxy.isConnected() ? null : context.pipeline().get(SslHandler.class);
        context.write(data, promise);
        if (tls != null && tls.engine().isOutboundDone()) {
            context.close();
        }
    }
}
