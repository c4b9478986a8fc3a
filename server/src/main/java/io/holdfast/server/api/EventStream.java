// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFuture;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.DefaultHttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpContent;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponse;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpResponseStatus;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpVersion;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.CallRequest;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.EventBatch;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.StartWatch;
import io.holdfast.protocol.v1.Subscribe;
import io.holdfast.protocol.v1.WatchRequest;
import io.holdfast.protocol.v1.WatchResponse;
import io.holdfast.server.json.Fields;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Sends one watch as server-sent events. It takes the place of the gRPC call, so {@link Watches} decides about order,
 * gaps, rights and limits as for any client. After the start, only the thread for HTTP watches uses it.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write ends the connection
final class EventStream extends ServerCall<WatchRequest, byte[]> {
    private static final Set<String> PARAMETERS = Set.of("name", "prefix", "key_prefix", "after");
    private static final String LAST_ID = "Last-Event-ID";

    private final HttpApi api;
    private final ApiRequest request;
    private final Channel channel;
    private final Consumer<ApiError> refusal;
    private final StartWatch.Builder start = StartWatch.newBuilder();
    private final BytePool.Share unsent;
    private Listener<WatchRequest> listener = new Listener<>() {};
    private ByteString fragments = ByteString.EMPTY;
    private boolean hasBegun;
    private boolean isWriting;
    private boolean isEnded;

    /** @param refusal answers with an error in place of the stream */
    EventStream(HttpApi api, ApiRequest request, Consumer<ApiError> refusal) {
        this.api = api;
        this.request = request;
        this.refusal = refusal;
        this.channel = request.connection();
        this.unsent = api.answers.share(request.login().user());
        Map<String, List<String>> query = RequestReader.at(
                "query", () -> new QueryStringDecoder(request.head().uri(), UTF_8, true, 16, true).parameters());
        query.forEach((name, values) -> {
            if (!PARAMETERS.contains(name) || values.size() > 1) {
                throw ApiError.invalid(name, "the parameter is not known, or occurs twice");
            }
        });
        boolean isPrefix = query.containsKey("prefix");
        if (isPrefix == query.containsKey("name")) {
            throw ApiError.invalid("name", "send either 'name' or 'prefix'");
        }
        UnaryOperator<String> parameter =
                name -> query.getOrDefault(name, List.of("")).get(0);
        start.setCluster(api.directory.cluster())
                .setKeyPrefix(parameter.apply("key_prefix"))
                .setFeed(Feed.newBuilder().setPrefix(isPrefix).setName(parameter.apply(isPrefix ? "prefix" : "name")));
        String last = request.header(LAST_ID);
        if (last != null && !last.isEmpty()) {
            resume(LAST_ID, last);
        } else if (query.containsKey("after")) {
            resume("after", parameter.apply("after"));
        }
    }

    private void resume(String field, String id) {
        int colon = id.lastIndexOf(':');
        Long revision = Longs.tryParse(id.substring(colon + 1));
        if (revision == null || revision < 0) {
            throw ApiError.invalid(field, Fields.excerpt(id) + " is neither a revision nor the id of an event");
        }
        if (colon >= 0 && !id.substring(0, colon).equals(start.getCluster())) {
            throw new ApiError(410, "COMPACTED", "The event belongs to another cluster. Read the state again.");
        }
        start.setAfter(revision);
    }

    /** Creates the feed, renews it while the connection is open, and starts the watch. */
    void start() {
        CallRequest subscribe = CallRequest.newBuilder()
                .setWaitMillis(5_000)
                .setFrame(Translation.frame(Request.newBuilder()
                        .setCommand(Command.newBuilder()
                                .setSubscribe(Subscribe.newBuilder().setFeed(start.getFeed())))))
                .build();
        long period = Limits.FEED_TTL_NANOS / 4;
        Future<?> renewal = channel.eventLoop()
                .scheduleWithFixedDelay(
                        () -> subscribe(subscribe, revision -> {}), period, period, TimeUnit.NANOSECONDS);
        channel.closeFuture().addListener(closed -> renewal.cancel(false));
        subscribe(subscribe, this::open);
    }

    private void subscribe(CallRequest call, LongConsumer then) {
        api.leader
                .send(request, call, true, false)
                .whenCompleteAsync(
                        (response, failure) -> {
                            ApiError error = failure != null
                                    ? ApiError.of(failure)
                                    : Translation.error(call, response.getFrame());
                            if (error == null) {
                                then.accept(response.getFrame()
                                        .getResults()
                                        .getResults(0)
                                        .getOutcome()
                                        .getDone()
                                        .getRevision());
                            } else {
                                end(hasBegun || error.status == 503 || error.status == 410 ? null : error);
                            }
                        },
                        api.watchThread);
    }

    private void open(long subscribedAt) {
        listener = api.watches.open(this, request.login(), channel, api.watchThread);
        listener.onMessage(WatchRequest.newBuilder()
                .setStart(start.hasAfter() ? start : start.setAfter(subscribedAt))
                .build());
        channel.closeFuture()
                .addListener(closed -> api.watchThread.execute(() -> {
                    isEnded = true;
                    unsent.resize(0);
                    listener.onCancel();
                }));
    }

    @Override
    public void sendMessage(byte[] message) {
        if (isEnded) {
            return;
        }
        try {
            WatchResponse response = WatchResponse.parseFrom(message);
            if (response.hasEnded()) {
                end(ApiError.of(response.getEnded()));
                return;
            }
            fragments = fragments.concat(response.getFragment());
            unsent.resize(fragments.size());
            if (response.getMore()) {
                listener.onReady();
                return;
            }
            byte[] events = events(fragments.isEmpty() ? response : WatchResponse.parseFrom(fragments))
                    .getBytes(UTF_8);
            fragments = ByteString.EMPTY;
            unsent.resize(events.length);
            write(events);
        } catch (ApiError full) {
            end(null);
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String events(WatchResponse response) {
        StringBuilder text = new StringBuilder();
        for (EventBatch batch : response.getBatchesList()) {
            text.append(event(batch.getEvents(batch.getEventsCount() - 1).getRevision(), JsonForm.write(batch)));
        }
        return text.isEmpty() ? progress(response.getThrough()) : text.toString();
    }

    private String progress(long revision) {
        return "event: progress\n" + event(revision, Map.of());
    }

    private String event(long revision, Map<String, Object> fields) {
        Map<String, Object> data = new LinkedHashMap<>(Map.of("revision", Long.toString(revision)));
        data.putAll(fields);
        return "id: " + start.getCluster() + ":" + revision + "\ndata: " + JsonForm.text(data) + "\n";
    }

    private void write(byte[] events) {
        if (!hasBegun) {
            hasBegun = true;
            api.counter(200).increment();
            begin(channel);
            channel.write(content(progress(start.getAfter()))); // a client that loses the first batch needs a position
        }
        isWriting = true;
        channel.eventLoop().execute(() -> {
            ChannelFuture written = channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(events)));
            if (!written.isDone()) { // a client that reads nothing must not keep its share
                Future<?> deadline = channel.eventLoop()
                        .schedule(() -> channel.close(), ApiConnection.TRANSFER_SECONDS, TimeUnit.SECONDS);
                written.addListener(done -> deadline.cancel(false));
            }
            written.addListener(ChannelFutureListener.CLOSE_ON_FAILURE)
                    .addListener(done -> api.watchThread.execute(() -> {
                        isWriting = false;
                        unsent.resize(0);
                        listener.onReady();
                    }));
        });
    }

    private static void begin(Channel channel) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        head.headers()
                .add("Content-Type", "text/event-stream; charset=utf-8")
                .add("Cache-Control", "no-store")
                .add("X-Content-Type-Options", "nosniff")
                .add("X-Accel-Buffering", "no")
                .add("Connection", "close");
        channel.write(head);
        channel.write(content("retry: 500\n"));
    }

    /** Makes the client connect again. An EventSource would give up after any other status than 200. */
    static void sendAway(Channel channel) {
        begin(channel);
        channel.writeAndFlush(content(": this node cannot serve the watch now\n"))
                .addListener(ChannelFutureListener.CLOSE);
    }

    /** @param error null if the client can resume */
    private void end(@Nullable ApiError error) {
        if (isEnded) {
            return;
        }
        isEnded = true;
        if (hasBegun) {
            channel.writeAndFlush(content(error == null ? "" : "event: end\ndata: " + JsonForm.text(error.json) + "\n"))
                    .addListener(ChannelFutureListener.CLOSE);
            channel.eventLoop().schedule(() -> channel.close(), ApiConnection.TRANSFER_SECONDS, TimeUnit.SECONDS);
        } else if (error == null) {
            sendAway(channel);
        } else {
            refusal.accept(error);
        }
    }

    private static HttpContent content(String text) {
        return new DefaultHttpContent(Unpooled.wrappedBuffer(text.getBytes(UTF_8)));
    }

    @Override
    public void close(Status status, Metadata trailers) {
        end(
                status.getCode() == Status.Code.UNAUTHENTICATED
                        ? ApiError.unauthenticated(String.valueOf(status.getDescription()))
                        : null);
    }

    @Override
    public boolean isReady() {
        return !isWriting && !isEnded;
    }

    @Override
    public boolean isCancelled() {
        return !channel.isActive();
    }

    @Override
    public void request(int messages) {}

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public MethodDescriptor<WatchRequest, byte[]> getMethodDescriptor() {
        throw new UnsupportedOperationException("the watch is not a call of gRPC");
    }
}
