// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.google.common.base.Suppliers;
import com.google.protobuf.ByteString;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFutureListener;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.holdfast.protocol.v1.CallRequest;
import io.holdfast.protocol.v1.CallResponse;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.access.Login;
import io.holdfast.server.admin.NodeSecurity;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.gateway.connection.ClientConnection;
import io.holdfast.server.gateway.stream.ClusterDirectory;
import io.holdfast.server.gateway.stream.LeaderCalls;
import io.holdfast.server.http.HttpPort;
import io.holdfast.server.json.Fields;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.server.watch.Watches;
import io.holdfast.statemachine.access.Policy;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /v1/} at the HTTP port ({@code docs/design/http.md}). A request passes {@link ApiConnection}, {@link
 * Translation} and {@link LeaderRoute} on the event loop of the port. Other threads convert large JSON and events.
 */
public final class HttpApi implements AutoCloseable {
    static final String PREFIX = "/v1/";
    static final String DOCUMENT = "openapi.json";
    static final String WATCH = "watch";

    /** Size up to which the event loop converts a message itself. */
    private static final int INLINE_BYTES = 8 << 10;

    final LimitMetrics limits;
    final BytePool requests;
    final BytePool answers;
    final LeaderRoute leader;
    final Watches watches;
    final ScheduledExecutorService watchThread;
    final ClusterDirectory directory;

    private final NodeConfig config;
    private final NodeSecurity security;
    private final LeaderCalls calls;
    private final MeterRegistry registry;
    private final ExecutorService worker = NodeThreads.pool("http-json", 1, Duration.ofSeconds(30));
    private final Supplier<Response> document = Suppliers.memoize(() -> new Response(200, OpenApi.document()));
    private final Map<Integer, Counter> statuses = new ConcurrentHashMap<>();

    /** Answer with a body of JSON. */
    record Response(int status, ByteString body, Map<String, String> headers) {
        Response(int status, Object json) {
            this(status, ByteString.copyFromUtf8(JsonForm.text(json)), Map.of());
        }

        Response(ApiError error) {
            this(error.status, ByteString.copyFromUtf8(JsonForm.text(error.json)), error.headers);
        }
    }

    /** Creates the API of a node. Its threads start with the first requests. */
    public HttpApi(
            NodeConfig config,
            NodeSecurity security,
            ClusterDirectory directory,
            Gateway gateway,
            Watches watches,
            MeterRegistry registry) {
        this.config = config;
        this.security = security;
        this.directory = directory;
        this.watches = watches;
        this.registry = registry;
        this.limits = new LimitMetrics(registry);
        this.requests = new BytePool("limits.queued-bytes", config.limits().queuedBytes(), limits);
        this.answers = new BytePool("limits.unsent-bytes", config.limits().unsentBytes() / 2, limits);
        this.calls = new LeaderCalls(config, gateway.service(), gateway.log().batcher());
        this.leader = new LeaderRoute(config, calls, directory, security.tls().client());
        this.watchThread = NodeThreads.scheduler("http-watches");
        counter(200);
    }

    /** Returns the service for the client port, which other nodes call. */
    public ServerServiceDefinition service() {
        return new CallService(calls, directory, requests, answers).bindService();
    }

    /**
     * Returns the part for the HTTP port.
     *
     * @param admission counts a connection among those of clients; returns null above their limit
     * @param spare as in {@link HttpPort.Extension}
     */
    public HttpPort.Extension extension(Function<Channel, @Nullable ClientConnection> admission, IntSupplier spare)
            throws UnknownHostException {
        Exposure exposure = new Exposure(config);
        return new HttpPort.Extension(
                exposure.isEnabled() ? spare : () -> 0, port -> new ApiConnection(this, exposure, admission, port));
    }

    boolean needsCredentials() {
        return security.policy().get().isEnabled();
    }

    /** Checks the head of a request, and returns its caller. */
    CompletableFuture<Login> admit(String path, HttpRequest head, Credentials credentials) {
        boolean isGet = path.equals(DOCUMENT) || path.equals(WATCH);
        if (!isGet && !Route.ALL.containsKey(path) && !Translation.OTHER_PATHS.contains(path)) {
            throw new ApiError(
                    404,
                    "NO_SUCH_ROUTE",
                    "The API has no path " + Fields.excerpt(PREFIX + path) + ". See /v1/openapi.json.");
        }
        String method = isGet ? "GET" : "POST";
        if (!head.method().name().equals(method)) {
            throw new ApiError(405, "INVALID_ARGUMENT", "Use the method " + method + ".").withHeader("Allow", method);
        }
        if (!isGet) {
            requireJson(head);
        }
        if (path.equals(DOCUMENT)) {
            return CompletableFuture.completedFuture(Login.anonymous(credentials.address()));
        }
        if (security.policy().isRecovering()) { // it may know neither the users nor the id of the cluster
            throw ApiError.unavailable("This node has not caught up with a leader yet. Use another node.");
        }
        return authenticate(credentials);
    }

    /** A failure has a delay, within which a follower may have applied the caller's new token. */
    @SuppressWarnings("ReferenceEquality") // each change of the rules creates another policy
    private CompletableFuture<Login> authenticate(Credentials credentials) {
        Policy before = security.policy().get();
        return security.authenticator().authenticate(credentials, before).exceptionallyCompose(failure -> {
            Policy now = security.policy().get();
            return now == before
                    ? CompletableFuture.failedFuture(failure)
                    : security.authenticator().authenticate(credentials, now);
        });
    }

    /** A form of another site can send neither this type nor the header of a session. */
    private static void requireJson(HttpRequest head) {
        String type = head.headers()
                .get("Content-Type", head.headers().contains(ApiRequest.SESSION) ? "application/json" : "");
        if (!type.split(";", 2)[0].strip().equalsIgnoreCase("application/json")) {
            throw new ApiError(415, "INVALID_ARGUMENT", "Send 'Content-Type: application/json', as curl --json does.")
                    .with("field", "Content-Type");
        }
        if (head.uri().contains("?")) {
            throw ApiError.invalid("query", "send all fields in the body, and none in the URL");
        }
    }

    /** Returns the response to any request but a watch, and counts its size in a share. */
    CompletableFuture<Response> answer(ApiRequest request, BytePool.Share unsent) {
        if (request.path().equals(DOCUMENT)) {
            return CompletableFuture.supplyAsync(document, worker).thenApply(response -> {
                unsent.resize(response.body.size());
                return response;
            });
        }
        Supplier<Translation> reading = () -> new Translation(request, directory.cluster());
        return request.body().size() <= INLINE_BYTES
                ? call(request, reading.get(), unsent)
                : CompletableFuture.supplyAsync(reading, worker)
                        .thenComposeAsync(
                                read -> call(request, read, unsent),
                                request.connection().eventLoop());
    }

    private CompletableFuture<Response> call(ApiRequest request, Translation translation, BytePool.Share unsent) {
        CompletableFuture<CallResponse> answer =
                leader.send(request, translation.call(), translation.isRepeatable(), translation.mayWait());
        CallRequest cancellation = translation.cancellation();
        if (cancellation != null) {
            answer = cancelledOnClose(request, cancellation, answer);
        }
        return answer.thenCompose(response -> {
            if (translation.stillWaits(response)) {
                return CompletableFuture.completedFuture(new Response(202, Map.of("waiting", true)));
            }
            if (response.getFrame().hasResults()
                    && !request.login().isValid(security.policy().get())) {
                throw ApiError.unauthenticated("The credentials of this request are no longer valid.")
                        .uncertainIf(!translation.isRead());
            }
            count(unsent, response.getSerializedSize(), translation);
            return CompletableFuture.supplyAsync(
                    () -> {
                        Response written = new Response(200, translation.answer(response));
                        count(unsent, written.body.size(), translation);
                        return written;
                    },
                    response.getSerializedSize() <= INLINE_BYTES ? Runnable::run : worker);
        });
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nobody is left to receive the result
    private CompletableFuture<CallResponse> cancelledOnClose(
            ApiRequest request, CallRequest cancellation, CompletableFuture<CallResponse> answer) {
        ChannelFutureListener cancel = closed -> leader.send(request, cancellation, true, false);
        request.connection().closeFuture().addListener(cancel);
        return answer.whenComplete((response, failure) -> {
            request.connection().closeFuture().removeListener(cancel);
            if (response != null && !response.getFrame().hasResults()) {
                leader.send(request, cancellation, true, false);
            }
        });
    }

    private static void count(BytePool.Share unsent, int bytes, Translation translation) {
        try {
            unsent.resize(bytes);
        } catch (ApiError full) {
            throw full.uncertainIf(!translation.isRead());
        }
    }

    Counter counter(int status) {
        return statuses.computeIfAbsent(
                status,
                absent -> Counter.builder("holdfast.http.requests")
                        .description("Answers of the HTTP API for objects")
                        .tag("status", Integer.toString(status))
                        .register(registry));
    }

    /** Stops the threads. The HTTP port must be closed before. */
    @Override
    public void close() {
        leader.close();
        calls.close();
        worker.shutdownNow();
        watchThread.shutdownNow();
    }
}
