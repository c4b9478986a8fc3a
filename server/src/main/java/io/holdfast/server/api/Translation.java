// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.CallRequest;
import io.holdfast.protocol.v1.CallRequestOrBuilder;
import io.holdfast.protocol.v1.CallResponse;
import io.holdfast.protocol.v1.Cancel;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Close;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.KeepAlive;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Requests;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.protocol.v1.Welcome;
import io.holdfast.server.gateway.stream.LeaderCalls;
import io.holdfast.server.json.Fields;
import io.holdfast.statemachine.core.RequestKeys;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates one POST into a call of the leader, and its answer into JSON. Both throw {@link ApiError}. */
final class Translation {
    /** Paths that are no {@link Route}. */
    static final Set<String> OTHER_PATHS =
            Set.of("sessions/open", "sessions/keep-alive", "sessions/close", "requests/cancel");

    /** Longest wait without a key. It ends before the answer is due. */
    private static final int KEYLESS_SECONDS = 20;

    private static final Pattern KEY = Pattern.compile("[ -~]{1,256}");
    private static final Pattern SESSION = Pattern.compile("([1-9]\\d{0,18})\\.(\\p{XDigit}{32})");
    private static final Pattern PREFERRED_WAIT = Pattern.compile("\\bwait=(\\d{1,6})\\b");

    private final CallRequest.Builder call = CallRequest.newBuilder().setWaitMillis(LeaderCalls.MAX_WAIT_MILLIS);
    private final String cluster;
    private final RequestReader reader;
    private Command command = Command.getDefaultInstance();
    private boolean hasOwnKey;

    Translation(ApiRequest request, String cluster) {
        this.cluster = cluster;
        String session = request.header(ApiRequest.SESSION);
        if (session != null) {
            call.setSession(sessionKey(session));
        }
        this.reader = new RequestReader(cluster, session != null);
        Fields json = RequestReader.parse(request.body());
        Route route = Route.ALL.get(request.path());
        if (route == null) {
            call.setFrame(other(request.path(), json));
            RequestReader.requireAllTaken(json, "");
        } else if (route.isCommand()) {
            command = withKey((Command) reader.read(route, json), request);
            call.setFrame(frame(Request.newBuilder().setCommand(command)));
        } else {
            call.setFrame(frame(Request.newBuilder().setQuery((Query) reader.read(route, json))));
        }
    }

    static ClientFrame frame(Request.Builder request) {
        return ClientFrame.newBuilder()
                .setRequests(Requests.newBuilder().addRequests(request))
                .build();
    }

    private ClientFrame other(String path, Fields json) {
        if (path.equals("requests/cancel")) {
            return cancel(key("key", RequestReader.at("key", () -> json.text("key"))));
        }
        ClientFrame.Builder frame = ClientFrame.newBuilder();
        if (path.equals("sessions/open")) {
            Hello.Builder hello = frame.getHelloBuilder().setClientName("http");
            if (RequestReader.isGiven(json, "ttl")) {
                hello.setTtlMillis(Math.max(1, RequestReader.at("ttl", () -> json.nanos("ttl")) / 1_000_000));
            }
            if (RequestReader.isGiven(json, "client_name")) {
                hello.setClientName(RequestReader.at("client_name", () -> json.text("client_name")));
            }
        } else if (!call.hasSession()) {
            throw ApiError.invalid(ApiRequest.SESSION, "the header is missing");
        } else if (path.equals("sessions/close")) {
            frame.setClose(Close.getDefaultInstance());
        } else {
            frame.setKeepAlive(KeepAlive.getDefaultInstance());
        }
        return frame.build();
    }

    private static ClientFrame cancel(ByteString key) {
        return frame(Request.newBuilder()
                .setCommand(Command.newBuilder().setCancel(Cancel.newBuilder().setRequestKey(key))));
    }

    private static SessionKey sessionKey(String text) {
        Matcher parts = SESSION.matcher(text);
        if (!parts.matches()) {
            throw ApiError.invalid(ApiRequest.SESSION, "send the text 'session' of /v1/sessions/open");
        }
        return SessionKey.newBuilder()
                .setSession(RequestReader.at(ApiRequest.SESSION, () -> Long.parseLong(parts.group(1))))
                .setSecret(ByteString.fromHex(parts.group(2)))
                .build();
    }

    /** Adds the caller's key. A wait without one gets a random key, so that it survives a failover. */
    private Command withKey(Command plain, ApiRequest request) {
        String key = request.header(ApiRequest.KEY);
        hasOwnKey = key != null;
        if (key == null && reader.waitNanos() == 0) {
            return plain;
        }
        if (key == null && reader.waitNanos() > TimeUnit.SECONDS.toNanos(KEYLESS_SECONDS)) {
            throw ApiError.invalid(
                    ApiRequest.KEY,
                    "a wait of more than " + KEYLESS_SECONDS
                            + " s needs this header, and the same request again after each status 202");
        }
        Matcher preferred = PREFERRED_WAIT.matcher(request.head().headers().get("Prefer", ""));
        if (hasOwnKey && preferred.find()) {
            call.setWaitMillis(
                    Math.min(call.getWaitMillis(), 1_000 * Math.max(1, Integer.parseInt(preferred.group(1)))));
        }
        long digest = Hashing.murmur3_128()
                .newHasher()
                .putUnencodedChars(cluster)
                .putUnencodedChars(request.path())
                .putLong(call.getSession().getSession())
                .putBytes(request.body().asReadOnlyByteBuffer())
                .hash()
                .asLong();
        return plain.toBuilder()
                .setRequestKey(key(
                        ApiRequest.KEY, key != null ? key : UUID.randomUUID().toString()))
                .setRequestDigest(digest)
                .build();
    }

    private static ByteString key(String field, String text) {
        String bare = CharMatcher.is('"').trimFrom(text); // the draft of the IETF puts the header in quotes
        if (!KEY.matcher(bare).matches()) {
            throw ApiError.invalid(field, "a key has 1 to 256 printable ASCII characters");
        }
        return ByteString.copyFrom(Hashing.sha256().hashString(bare, UTF_8).asBytes(), 0, RequestKeys.KEY_BYTES);
    }

    CallRequest call() {
        return call.build();
    }

    /** Returns whether a second copy of the call does no harm. */
    boolean isRepeatable() {
        return !command.getRequestKey().isEmpty()
                || command.getOperationCase() == Command.OperationCase.OPERATION_NOT_SET;
    }

    boolean mayWait() {
        return reader.waitNanos() > 0;
    }

    /** Returns the call that ends a wait which its caller cannot continue; null for other requests. */
    @Nullable
    CallRequest cancellation() {
        return hasOwnKey || command.getRequestKey().isEmpty()
                ? null
                : call.clone().setFrame(cancel(command.getRequestKey())).build();
    }

    /** Returns whether the caller must repeat the request to continue its wait. */
    boolean stillWaits(CallResponse response) {
        return !response.hasFrame() && hasOwnKey && mayWait();
    }

    boolean isRead() {
        return call.getFrame().hasRequests()
                && call.getFrame().getRequests().getRequests(0).hasQuery();
    }

    Map<String, Object> answer(CallResponse response) {
        ServerFrame frame = response.getFrame();
        if (frame.hasWelcome()) {
            return session(frame.getWelcome());
        }
        if (frame.hasSessionEnded() && call.getFrame().hasClose()) {
            return Map.of();
        }
        ApiError error = error(call, frame);
        if (error != null && error.status == 404 && reader.selectsHeldLock()) {
            throw new ApiError(409, "NOT_HELD", "The hold has ended."); // a free key of a table has no lock
        }
        if (error != null) {
            // Other refusals are the outcome of the key, so they also hold for earlier copies of the call.
            boolean isOpen = error.status == 429 || error.status == 410 || error.status == 503 || !frame.hasResults();
            throw error.uncertainIf(
                    !isRead() && isOpen && (response.getUncertain() || (hasOwnKey && error.status == 410)));
        }
        Result result = frame.getResults().getResults(0);
        return result.hasAnswer()
                ? JsonForm.write(result.getAnswer())
                : new ReplyWriter(cluster, reader.heldLock())
                        .write(command, result.getOutcome().getDone());
    }

    private Map<String, Object> session(Welcome welcome) {
        String ttl = JsonForm.duration(TimeUnit.MILLISECONDS.toNanos(welcome.getTtlMillis()));
        String id = Long.toString(welcome.getSession().getSession());
        String secret =
                HexFormat.of().formatHex(welcome.getSession().getSecret().toByteArray());
        return call.getFrame().hasHello()
                ? ImmutableMap.of("session", id + "." + secret, "id", id, "ttl", ttl)
                : Map.of("ttl", ttl);
    }

    /** Returns the error in the answer to a request; null if the request has succeeded. */
    static @Nullable ApiError error(CallRequestOrBuilder call, ServerFrame frame) {
        if (frame.hasResults()) {
            Result result = frame.getResults().getResults(0);
            if (result.getOutcome().getDone().hasTimedOut()) {
                return new ApiError(409, "TIMED_OUT", "The request could not be served within its 'timeout'.");
            }
            if (result.getAnswer().hasRefused()) {
                return ApiError.of(result.getAnswer().getRefused());
            }
            return result.getOutcome().hasRefused()
                    ? ApiError.of(result.getOutcome().getRefused())
                    : null;
        }
        StreamRefused refused = frame.getRefused();
        if (refused.getUnauthenticated()) {
            return ApiError.unauthenticated(refused.getDetail());
        }
        if (refused.getRetry()) {
            return ApiError.exhausted(refused.getDetail());
        }
        if (frame.hasRefused() && call.getFrame().hasHello()) {
            return new ApiError(400, "INVALID_ARGUMENT", refused.getDetail()).with("field", "client_name");
        }
        return call.hasSession() && (frame.hasSessionEnded() || frame.hasRefused())
                ? new ApiError(
                        410, "SESSION_ENDED", "The session has ended, or is not one of this user. Open a new one.")
                : ApiError.unavailable("No leader has answered in time. Try again, with the same Idempotency-Key.");
    }
}
