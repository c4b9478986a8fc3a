// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.TooLongFrameException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.FullHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpHeaderValues;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpObject;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.LastHttpContent;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.access.Login;
import io.holdfast.server.gateway.connection.ClientConnection;
import io.holdfast.server.http.HttpPort;
import io.holdfast.server.tls.PortTls;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the requests for the API from one connection, and answers them in order. It checks the credentials before it
 * keeps a body. The first request for another path leaves the connection to the next handler.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the connection
final class ApiConnection extends ChannelInboundHandlerAdapter {
    static final int BODY_BYTES = 4 << 20;

    /** Time for sending a request, and for reading an answer or an event. */
    static final int TRANSFER_SECONDS = 30;

    /** Longer than the idle times of common proxies and clients, so that they close first. */
    private static final int IDLE_SECONDS = 120;

    /** Bytes that each element of a list or map adds to the size of a body, because it is an object on the heap. */
    private static final int PART_BYTES = 16;

    // Netty hashes and encodes a String again for each answer.
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("Content-Type");
    private static final AsciiString CONTENT_LENGTH = AsciiString.cached("Content-Length");
    private static final AsciiString CONNECTION = AsciiString.cached("Connection");
    private static final AsciiString TYPE_OPTIONS = AsciiString.cached("X-Content-Type-Options");
    private static final AsciiString NO_SNIFF = AsciiString.cached("nosniff");

    private enum State {
        READING,
        BUSY,
        DISCARDING,
        PASSING
    }

    private final HttpApi api;
    private final Exposure exposure;
    private final Function<Channel, @Nullable ClientConnection> admission;
    private final HttpPort.Connection port;

    /** Messages that have arrived while the connection was busy. The socket is not read while there are any. */
    private final Queue<HttpObject> backlog = new ArrayDeque<>(2);

    private State state = State.READING;
    private @Nullable ClientConnection counted;
    private @Nullable Future<?> deadline;
    private @Nullable Upload upload;
    private boolean isDraining;

    /** Request whose body is being read. */
    private static final class Upload {
        final Function<ByteString, ApiRequest> request;
        final BytePool.Share share;
        ByteString body = ByteString.EMPTY;
        long weight;

        Upload(Function<ByteString, ApiRequest> request, BytePool.Share share) {
            this.request = request;
            this.share = share;
        }
    }

    ApiConnection(
            HttpApi api,
            Exposure exposure,
            Function<Channel, @Nullable ClientConnection> admission,
            HttpPort.Connection port) {
        this.api = api;
        this.exposure = exposure;
        this.admission = admission;
        this.port = port;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        backlog.add((HttpObject) message);
        drain(context);
    }

    private void drain(ChannelHandlerContext context) {
        if (isDraining) {
            return;
        }
        isDraining = true;
        while (state != State.BUSY && !backlog.isEmpty()) {
            HttpObject message = backlog.remove();
            try {
                read(context, message);
            } catch (RuntimeException e) {
                refuse(context, ApiError.of(e));
            } finally {
                ReferenceCountUtil.release(message);
            }
            if (state == State.DISCARDING
                    && (message instanceof LastHttpContent
                            || message.decoderResult().isFailure())) {
                context.channel().writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
            }
        }
        isDraining = false;
        context.channel().config().setAutoRead(backlog.isEmpty());
    }

    private void read(ChannelHandlerContext context, HttpObject message) {
        if (state == State.READING
                && message instanceof HttpRequest head
                && !head.uri().startsWith(HttpApi.PREFIX)) {
            state = State.PASSING;
        }
        if (state == State.PASSING) {
            context.fireChannelRead(ReferenceCountUtil.retain(message));
        } else if (state == State.READING) {
            Throwable malformed = message.decoderResult().cause();
            if (malformed != null) {
                throw malformed instanceof TooLongFrameException
                        ? new ApiError(431, "TOO_LARGE", "The headers exceed 8 KiB.").with("bound", "http-header-bytes")
                        : ApiError.invalid("request", "it is not HTTP/1.1");
            }
            if (message instanceof HttpRequest head) {
                begin(context, head);
            } else if (upload != null) {
                receive(context, upload, (HttpContent) message);
            }
        }
    }

    private void begin(ChannelHandlerContext context, HttpRequest head) {
        closeAfter(context, TRANSFER_SECONDS);
        exposure.check(head.headers(), api.needsCredentials());
        String path = head.uri().substring(HttpApi.PREFIX.length()).split("\\?", 2)[0];
        Credentials credentials = new Credentials(
                head.headers().get("Authorization", ""),
                port.certificate().get(),
                PortTls.addressOf(context.channel().remoteAddress()));
        CompletableFuture<Login> login;
        try {
            login = api.admit(path, head, credentials);
        } catch (ApiError e) {
            if (e.status != 503 || !path.equals(HttpApi.WATCH)) {
                throw e;
            }
            state = State.DISCARDING;
            EventStream.sendAway(context.channel());
            return;
        }
        state = State.BUSY;
        login.whenCompleteAsync(
                (caller, failure) -> {
                    try {
                        Login known = login.join();
                        accept(context, head, known, !path.equals(HttpApi.DOCUMENT));
                        upload = new Upload(
                                body -> new ApiRequest(path, head, body, credentials, known, context.channel()),
                                api.requests.share(known.user()));
                        state = State.READING;
                    } catch (RuntimeException e) {
                        refuse(context, ApiError.of(e));
                    }
                    drain(context);
                },
                login.isDone() ? Runnable::run : context.executor());
    }

    /** @param isClient false for a request without credentials, which must not use up the connections of clients */
    private void accept(ChannelHandlerContext context, HttpRequest head, Login login, boolean isClient) {
        if (isClient) {
            count(context.channel(), login);
        } else {
            HttpUtil.setKeepAlive(head, false);
        }
        long length = HttpUtil.getContentLength(head, 0L);
        if (head.method().name().equals("GET") && (length > 0 || HttpUtil.isTransferEncodingChunked(head))) {
            throw ApiError.invalid("body", "this request has none");
        }
        requireSize(length);
        if (HttpUtil.is100ContinueExpected(head)) {
            context.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private void count(Channel channel, Login login) {
        ClientConnection known = counted != null ? counted : admission.apply(channel);
        if (known == null) {
            throw ApiError.exhausted(
                    "This node has too many connections (limits.connections), or too many of this address."
                            + " Close some, or raise the limit.");
        }
        counted = known;
        String refusal = known.beginCall();
        refusal = refusal != null ? refusal : known.loggedIn(login);
        if (refusal != null) {
            throw ApiError.exhausted(refusal);
        }
        port.release().run();
    }

    private void requireSize(long bytes) {
        if (bytes > BODY_BYTES) {
            api.limits.refused("http-body-bytes");
            throw ApiError.tooLarge("http-body-bytes", "The size of the body", BODY_BYTES);
        }
    }

    private void receive(ChannelHandlerContext context, Upload current, HttpContent part) {
        byte[] bytes = ByteBufUtil.getBytes(part.content());
        requireSize((long) current.body.size() + bytes.length);
        for (byte each : bytes) {
            current.weight += each == ',' || each == '[' || each == ':' ? PART_BYTES : 1;
        }
        current.share.resize(Math.min(current.weight, 2L * BODY_BYTES));
        current.body = current.body.concat(UnsafeByteOperations.unsafeWrap(bytes));
        if (part instanceof LastHttpContent) {
            ApiRequest request = current.request.apply(current.body);
            state = State.BUSY;
            cancelDeadline();
            if (request.path().equals(HttpApi.WATCH)) {
                dropUpload();
                new EventStream(
                                api,
                                request,
                                error -> send(context, new HttpApi.Response(error), false)
                                        .addListener(ChannelFutureListener.CLOSE))
                        .start();
            } else {
                upload = null;
                answer(context, request, current.share);
            }
        }
    }

    private void answer(ChannelHandlerContext context, ApiRequest request, BytePool.Share queued) {
        BytePool.Share unsent = api.answers.share(request.login().user());
        boolean staysOpen = HttpUtil.isKeepAlive(request.head());
        CompletableFuture.completedFuture(request)
                .thenCompose(same -> api.answer(request, unsent))
                .exceptionally(failure -> new HttpApi.Response(ApiError.of(failure)))
                .thenAcceptAsync(
                        response -> {
                            queued.resize(0);
                            ChannelFuture written = send(context, response, staysOpen);
                            if (!written.isDone()) {
                                closeAfter(context, TRANSFER_SECONDS);
                            }
                            written.addListener(done -> {
                                unsent.resize(0);
                                if (staysOpen && done.isSuccess()) {
                                    state = State.READING;
                                    closeAfter(context, IDLE_SECONDS);
                                    drain(context);
                                } else {
                                    context.close();
                                }
                            });
                        },
                        context.executor());
    }

    /** Answers at once, and closes after the rest of the request, because unread data would reset the connection. */
    private void refuse(ChannelHandlerContext context, ApiError error) {
        state = State.DISCARDING;
        dropUpload();
        send(context, new HttpApi.Response(error), false);
        closeAfter(context, 5);
    }

    private ChannelFuture send(ChannelHandlerContext context, HttpApi.Response response, boolean staysOpen) {
        api.counter(response.status()).increment();
        FullHttpResponse full = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(response.status()),
                Unpooled.wrappedBuffer(response.body().toByteArray()));
        full.headers()
                .add(CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
                .addInt(CONTENT_LENGTH, response.body().size())
                .add(CONNECTION, staysOpen ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE)
                .add(TYPE_OPTIONS, NO_SNIFF);
        if (!staysOpen) { // caches keep no answer to a POST, and each GET closes
            full.headers().add("Cache-Control", "no-store");
        }
        response.headers().forEach(full.headers()::add);
        return context.writeAndFlush(full);
    }

    private void closeAfter(ChannelHandlerContext context, int seconds) {
        cancelDeadline();
        if (context.channel().isActive()) {
            deadline = context.executor().schedule(() -> context.close(), seconds, TimeUnit.SECONDS);
        }
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    private void dropUpload() {
        if (upload != null) {
            upload.share.resize(0);
            upload = null;
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancelDeadline();
        dropUpload();
        backlog.forEach(ReferenceCountUtil::release);
        backlog.clear();
        context.fireChannelInactive();
    }
}
