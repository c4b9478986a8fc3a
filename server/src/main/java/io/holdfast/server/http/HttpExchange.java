// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.SimpleChannelInboundHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.TooLongFrameException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.tls.PortTls;
import java.io.ByteArrayOutputStream;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connection at the HTTP port. It receives one request, sends the response, and closes. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the connection
final class HttpExchange extends SimpleChannelInboundHandler<HttpObject> {
    /** Maximum time for receiving the request, and for sending the response. */
    static final int SECONDS = 10;

    /** Maximum size of a form in the body of a request. */
    private static final int FORM_BYTES = 64 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);

    /** Allows only the node's own files, no inline scripts, and no frames around the console. */
    private static final String CONTENT_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
                    + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private final HttpPort.Handler handler;
    private final Runnable onRequest;
    private @Nullable X509Certificate certificate;
    private @Nullable Future<?> deadline;
    private final ByteArrayOutputStream form = new ByteArrayOutputStream();
    private @Nullable HttpRequest head;
    private boolean requested;

    /** @param onRequest runs when the request has arrived */
    HttpExchange(HttpPort.Handler handler, Runnable onRequest) {
        this.handler = handler;
        this.onRequest = onRequest;
    }

    @Nullable
    X509Certificate certificate() {
        return certificate;
    }

    void verified(X509Certificate verified) {
        certificate = verified;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        closeLater(context);
    }

    private void closeLater(ChannelHandlerContext context) {
        deadline = context.executor().schedule(() -> context.close(), SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancelDeadline();
    }

    void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        if (message instanceof HttpRequest first) {
            head = first;
        }
        HttpRequest request = head;
        if (requested || request == null) {
            return;
        }
        if (message instanceof HttpContent part && form.size() <= FORM_BYTES) {
            form.writeBytes(ByteBufUtil.getBytes(part.content()));
        }
        if (message.decoderResult().isFailure()) {
            request.setDecoderResult(message.decoderResult());
        } else if (hasForm(request) && !(message instanceof LastHttpContent)) {
            return; // also reads a form that is too large, because unread data would reset the connection
        }
        requested = true;
        onRequest.run();
        cancelDeadline();
        answer(request, PortTls.addressOf(context.channel().remoteAddress()))
                .exceptionally(failure -> {
                    LOG.error("HTTP request failed", failure);
                    return WebResponse.text(500, "The node failed to answer. Its log has the cause.");
                })
                .thenAcceptAsync(response -> send(context, response), context.executor());
    }

    private static boolean hasForm(HttpRequest request) {
        return request.method().name().equals("POST")
                && request.headers().get("Content-Type", "").startsWith("application/x-www-form-urlencoded");
    }

    private CompletableFuture<WebResponse> answer(HttpRequest request, String address) {
        Throwable malformed = request.decoderResult().cause();
        if (malformed instanceof TooLongFrameException) {
            return refuse(431, "The request line or the headers exceed " + HttpPort.HEADER_BYTES + " bytes.");
        }
        if (malformed != null) {
            return refuse(400, "The request is not HTTP/1.1.");
        }
        if (form.size() > FORM_BYTES) {
            return refuse(413, "The form exceeds " + FORM_BYTES + " bytes.");
        }
        UnaryOperator<String> headers = name -> request.headers().get(name, "");
        WebRequest parsed;
        try {
            QueryStringDecoder uri = new QueryStringDecoder(request.uri());
            Map<String, List<String>> parameters =
                    new HashMap<>(new QueryStringDecoder(form.toString(UTF_8), false).parameters());
            parameters.putAll(uri.parameters());
            parsed = new WebRequest(
                    request.method().name(),
                    uri.path(),
                    parameters,
                    headers,
                    new Credentials(headers.apply("Authorization"), certificate, address));
        } catch (IllegalArgumentException e) {
            return refuse(400, "The URL or the form has an invalid escape sequence.");
        }
        return handler.handle(parsed);
    }

    private static CompletableFuture<WebResponse> refuse(int status, String reason) {
        return CompletableFuture.completedFuture(WebResponse.text(status, reason));
    }

    private void send(ChannelHandlerContext context, WebResponse response) {
        if (!context.channel().isActive()) {
            return;
        }
        FullHttpResponse full = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(response.status()),
                Unpooled.wrappedBuffer(response.body().getBytes(UTF_8)));
        full.headers()
                .set("Content-Type", response.type())
                .setInt("Content-Length", full.content().readableBytes())
                .set("Connection", "close")
                .set("Cache-Control", "no-store")
                .set("X-Content-Type-Options", "nosniff")
                .set("Content-Security-Policy", CONTENT_POLICY);
        if (response.status() == 401) {
            full.headers().set("WWW-Authenticate", "Bearer"); // for Basic, browsers would show their own dialog
        }
        closeLater(context);
        context.writeAndFlush(full).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("HTTP connection failed type={}", cause.getClass().getName()); // the message may quote a header
        context.close();
    }
}
