// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.StartWatch;
import io.holdfast.protocol.v1.WatchRequest;
import io.holdfast.server.access.Login;
import io.holdfast.server.gateway.stream.FatalErrors;
import io.holdfast.statemachine.history.FeedRules;
import io.holdfast.statemachine.history.WatchFilter;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** gRPC call of one watch. It passes each event of the transport to its loop, and only that loop uses its state. */
final class WatchCall extends ServerCall.Listener<WatchRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(WatchCall.class);

    /** Seconds after which a call without a request is ended. */
    private static final long START_SECONDS = 5;

    final Login login;
    final long beganAt;
    private final ServerCall<?, byte[]> call;
    private final Object connection;
    private final WatchLoop loop;
    private final WatchContext context;
    private final Runnable ready = this::ready;

    private @Nullable Watcher watcher;
    private boolean counted;
    private Feed feed = Feed.getDefaultInstance();
    private boolean ended;
    /** Size of the message that gRPC may not have written to the socket yet. */
    private int inFlight;

    /** @param connection the identity of the TCP connection */
    WatchCall(ServerCall<?, byte[]> call, Login login, Object connection, WatchLoop loop, WatchContext context) {
        this.call = call;
        this.login = login;
        this.connection = connection;
        this.loop = loop;
        this.context = context;
        this.beganAt = context.nanoTime().getAsLong();
        call.setOnReadyThreshold(1); // gRPC is ready only when it holds no byte of this call
        loop.execute(this::open);
    }

    private void open() {
        call.sendHeaders(new Metadata());
        Refusal full = context.limits().take(login, connection);
        counted = full == null;
        if (full != null) {
            end(full);
        } else {
            loop.add(this);
            call.request(1);
        }
    }

    @Override
    public void onMessage(WatchRequest request) {
        loop.execute(() -> receive(request));
    }

    private void receive(WatchRequest request) {
        if (ended) {
            return;
        }
        if (watcher == null && request.hasStart()) {
            start(request.getStart());
        } else if (watcher == null || request.hasStart()) {
            end(invalid("The first request of a watch must be StartWatch, and no later one."));
        } else if (!request.hasProgress() || request.getProgress().getRevision() < 0) {
            end(invalid("A later request of a watch must be RequestProgress, with a revision below 2^63."));
        } else {
            watcher.requestProgress(request.getProgress().getRevision());
        }
        if (!ended) {
            call.request(1);
        }
    }

    private void start(StartWatch start) {
        String own = context.node().cluster();
        Refusal wrong = refusal(start);
        if (!own.isEmpty()
                && !start.getCluster().isEmpty()
                && !start.getCluster().equals(own)) {
            unavailable("This node belongs to another cluster, " + own + ".");
        } else if (wrong != null) {
            end(wrong);
        } else {
            feed = start.getFeed();
            context.limits().feeds.add(feed);
            watcher = loop.start(this, new WatchFilter(start.getFeed(), start.getKeyPrefix()), start.getAfter());
        }
    }

    private static @Nullable Refusal refusal(StartWatch start) {
        if (!start.hasAfter() || start.getAfter() < 0) {
            return invalid("StartWatch needs 'after', a revision below 2^63. Use that of the reply to Subscribe.");
        }
        int bytes = start.getKeyPrefixBytes().size();
        if (bytes > Limits.KEY_PREFIX_BYTES) {
            return Refusal.newBuilder()
                    .setCode(RefusalCode.TOO_LARGE)
                    .setBound("key-prefix-bytes")
                    .setDetail("The key prefix of the watch has " + bytes + " bytes. It can have at most "
                            + Limits.KEY_PREFIX_BYTES + ".")
                    .build();
        }
        return FeedRules.refusal(start.getFeed());
    }

    private static Refusal invalid(String detail) {
        return Refusal.newBuilder()
                .setCode(RefusalCode.INVALID_ARGUMENT)
                .setDetail(detail)
                .build();
    }

    /** Runs the periodic checks of the call. */
    void tick(long now) {
        if (watcher != null) {
            watcher.tick(now);
        } else if (now - beganAt > TimeUnit.SECONDS.toNanos(START_SECONDS)) {
            end(invalid("No request arrived within " + START_SECONDS + " s. Send StartWatch at once."));
        }
    }

    @Override
    public void onReady() {
        loop.execute(ready);
    }

    private void ready() {
        if (isReady() && watcher != null) {
            watcher.unblock();
        }
    }

    /** Returns whether gRPC has written the last message to the socket. */
    boolean isReady() {
        boolean isReady = !ended && call.isReady();
        if (isReady) {
            noteInFlight(0);
        }
        return isReady;
    }

    /** Sends a serialized response. The call must be ready. */
    void send(byte[] message) {
        noteInFlight(message.length);
        call.sendMessage(message);
        context.metrics().sent(message.length);
    }

    private void noteInFlight(int bytes) {
        context.limits().inFlight(inFlight, bytes);
        inFlight = bytes;
    }

    /** Ends the watch with a reason for which no node can continue it. */
    void end(Refusal refusal) {
        context.metrics()
                .ended(
                        switch (refusal.getCode()) {
                            case COMPACTED -> WatchMetrics.End.COMPACTED;
                            case PERMISSION_DENIED -> WatchMetrics.End.DENIED;
                            default -> WatchMetrics.End.REFUSED;
                        });
        close(Responses.ended(refusal), Status.OK);
    }

    /** Ends the call, so that the client continues on another node. */
    void unavailable(String reason) {
        end(WatchMetrics.End.UNAVAILABLE, Status.UNAVAILABLE.withDescription(reason));
    }

    void end(WatchMetrics.End reason, Status status) {
        context.metrics().ended(reason);
        close(null, status);
    }

    /** Ends the call after an error that concerns only this watch, such as full direct memory. */
    void failed(Throwable failure) {
        FatalErrors.rethrowIfFatal(failure);
        LOG.warn("watch failed address={}", login.address(), failure);
        end(
                WatchMetrics.End.FAILED,
                Status.INTERNAL.withDescription("The node failed to send. Its log has the cause."));
    }

    private void close(byte @Nullable [] last, Status status) {
        if (ended) {
            return;
        }
        leave();
        try {
            if (last != null) {
                call.sendMessage(last);
            }
            call.close(status, new Metadata());
        } catch (Throwable e) { // gRPC or the guard has closed the call already
            FatalErrors.rethrowIfFatal(e);
            LOG.debug("watch could not be ended address={}", login.address(), e);
        }
    }

    private void leave() {
        ended = true;
        loop.remove(this, watcher);
        watcher = null;
    }

    @Override
    public void onHalfClose() {
        loop.execute(() -> close(null, Status.OK));
    }

    @Override
    public void onCancel() {
        loop.execute(this::gone);
    }

    @Override
    public void onComplete() {
        loop.execute(this::gone);
    }

    /** Frees the limits. An ended call counts until now, because gRPC keeps it until its client has read it. */
    private void gone() {
        leave();
        noteInFlight(0);
        if (counted) {
            counted = false;
            context.limits().feeds.remove(feed);
            context.limits().release(login, connection);
        }
    }
}
