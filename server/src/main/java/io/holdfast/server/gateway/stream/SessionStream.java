// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.protocol.v1.Welcome;
import io.holdfast.server.access.LoginException;
import io.holdfast.server.gateway.admission.Permissions;
import io.holdfast.server.gateway.admission.RequestRate;
import io.holdfast.server.gateway.admission.ResultSizes;
import io.holdfast.server.metrics.LogLimit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stream of one client, as the parts of the gateway use it: they send frames over it, and may end it. Its {@link
 * SessionCall} receives the frames of the client.
 *
 * <p>Safe for any thread.
 */
final class SessionStream implements UnopenedStreams.Stream {
    private static final Logger LOG = LoggerFactory.getLogger(SessionStream.class);

    final RequestTimes times;
    final StreamIdentity identity = new StreamIdentity();

    final RequestWindow window;

    private final Shared shared;
    private final ServerCallStreamObserver<ServerFrame> out;
    private final FrameQueue queue;
    private final ResultSizes sizes = new ResultSizes();
    private final AtomicReference<@Nullable Runnable> claim = new AtomicReference<>();

    /** Set by the first thread that ends the stream as slow, so that the metrics count it once. */
    private final AtomicBoolean endedSlow = new AtomicBoolean();
    /** Set by the first thread that fails to send, so that the metrics count it once. */
    private final AtomicBoolean failed = new AtomicBoolean();

    private volatile @Nullable SessionId session;
    private volatile long generation;
    private volatile @Nullable RequestRate rate;

    /**
     * Parts that all streams of a node share.
     *
     * @param router returns the receiver of the requests of a stream
     * @param ended is called when a stream has ended, maybe more than once
     */
    record Shared(
            FlowControl flow,
            Permissions permissions,
            GatewayMetrics metrics,
            LogLimit refusals,
            Function<SessionStream, RequestWindow.Target> router,
            Consumer<SessionStream> ended) {}

    SessionStream(Shared shared, ServerCallStreamObserver<ServerFrame> out) {
        this.shared = shared;
        this.out = out;
        this.times = new RequestTimes(shared.metrics().requests());
        this.queue = new FrameQueue(out, shared.flow().totals().unsent());
        this.window = new RequestWindow(
                shared.router().apply(this), sizes, shared.flow().totals());
        out.disableAutoRequest();
        out.setOnReadyHandler(this::drain);
        out.setOnCancelHandler(() -> clientEnded(false));
        out.request(1);
    }

    /** Returns the session that the stream is attached to; null if there is none yet. */
    @Nullable
    SessionId session() {
        return session;
    }

    /** Returns the value of {@code session=} in the log: the number, as clients and the command line show it. */
    static @Nullable Long logged(@Nullable SessionId session) {
        return session == null ? null : session.value();
    }

    /** Notes the generation of streams at the time of Hello. */
    void begin(long current) {
        generation = current;
    }

    /** Returns the generation that the stream belongs to ({@link Leadership#generation}). */
    long generation() {
        return generation;
    }

    /** Notes the action that releases the stream's claim to a session when the stream has ended. */
    void claimed(Runnable release) {
        claim.set(release);
        if (isClosed()) { // it may have ended during its authentication
            releaseClaim();
        }
    }

    /** Returns the limit of the session's requests; null if there is none. */
    @Nullable
    RequestRate rate() {
        return rate;
    }

    /** Releases the stream's claim to a session, if it has one. */
    void releaseClaim() {
        Runnable release = claim.getAndSet(null);
        if (release != null) {
            release.run();
        }
    }

    boolean isClosed() {
        return queue.isClosed();
    }

    /** Returns the bytes of results that the client has not read. */
    long unsentBytes() {
        return queue.unsentBytes();
    }

    /** Returns the bytes of requests that wait until the client has read results. */
    long waitingBytes() {
        return window.waitingBytes();
    }

    /** Returns when the client last read anything, by {@link System#nanoTime}. */
    long readAt() {
        return queue.readAt();
    }

    /** Returns whether requests wait for the client, which has read no results for at least that time. */
    boolean isStalled(long now, long nanos) {
        return !window.isEmpty() && unsentBytes() > 0 && now - readAt() > nanos;
    }

    /** Ends the stream, because a request could not be handled. */
    void failed(RuntimeException failure) {
        LOG.error("request failed session={}", logged(session), failure);
        refuse("The server failed to handle this request. The log of the leader has the cause.", true);
    }

    /** Requests the next frame from the client. */
    void request() {
        out.request(1);
    }

    // ---- results

    /** Attaches the stream to a session, and sends Welcome. */
    void welcome(SessionId attached, @Nullable RequestRate limit, Welcome welcome) {
        rate = limit;
        session = attached;
        runContained(
                () -> queue.send(ServerFrame.newBuilder().setWelcome(welcome).build()));
    }

    void notice(Notice notice) {
        runContained(() -> queue.send(ServerFrame.newBuilder().setNotice(notice).build()));
    }

    /** Adds an outcome to the next frame of results. Returns whether it is the first one of that frame. */
    boolean add(long sequence, Outcome outcome) {
        return add(Result.newBuilder().setId(sequence).setOutcome(outcome).build());
    }

    /** Adds an answer to the next frame of results. Returns whether it is the first result of that frame. */
    boolean add(long id, Answer answer) {
        return add(Result.newBuilder().setId(id).setAnswer(answer).build());
    }

    /** Adds a result to the next frame of results. Returns whether it is the first one of that frame. */
    boolean add(Result result) {
        try {
            shared.permissions().audit(identity.loginOf(result.getId()), result);
            int bytes = result.getSerializedSize();
            boolean first = queue.add(result, bytes);
            sizes.learn(result, bytes);
            shared.flow().endIfSlow(this);
            return first;
        } catch (Throwable e) {
            fail(e);
            return false;
        }
    }

    /** Sends the results that were added, as far as the client reads them. */
    void flush() {
        runContained(queue::flush);
        shared.flow().endIfSlow(this);
        if (!window.isEmpty()) {
            window.pump();
        }
    }

    private void drain() {
        runContained(queue::drain);
        window.pump();
    }

    void answerKeepAlive(long nonce, int restMillis) {
        runContained(() -> queue.answerKeepAlive(nonce, restMillis));
    }

    // ---- end of the stream

    /** Reports that this node does not lead, and ends the stream. */
    void notLeader(NotLeader hint) {
        end(ServerFrame.newBuilder().setNotLeader(hint).build());
    }

    /** Reports that the session has ended, and ends the stream. */
    void sessionEnded(SessionEnded.Reason reason) {
        end(ServerFrame.newBuilder()
                .setSessionEnded(SessionEnded.newBuilder().setReason(reason))
                .build());
    }

    @Override
    public void refuseUnopened(String detail) {
        refuse(detail, true);
    }

    /**
     * Sends a refusal, and ends the stream.
     *
     * @param retry whether the client may connect again
     */
    void refuse(String detail, boolean retry) {
        if (shared.refusals().admits(session + detail)) {
            LOG.info("stream refused session={} reason={}", logged(session), detail);
        }
        end(ServerFrame.newBuilder()
                .setRefused(StreamRefused.newBuilder().setDetail(detail).setRetry(retry))
                .build());
    }

    /** Refuses the credentials, and ends the stream. */
    void refuseLogin(LoginException refusal) {
        StreamRefused.Builder refused = StreamRefused.newBuilder().setDetail(refusal.detail());
        end(ServerFrame.newBuilder()
                .setRefused(refused.setRetry(refusal.isTemporary()).setUnauthenticated(!refusal.isTemporary()))
                .build());
    }

    private void end(ServerFrame last) {
        runContained(() -> queue.end(last));
        release();
    }

    /** Ends the stream after the client has ended it, with or without a half-close that must be answered. */
    void clientEnded(boolean isHalfClosed) {
        runContained(() -> queue.end(isHalfClosed));
        release();
    }

    private void release() {
        window.close();
        shared.ended().accept(this);
    }

    /**
     * Ends the stream, because its client reads its results too slowly. The client receives them over its next
     * connection.
     *
     * @param limit the name of the limit that is exceeded
     */
    void endSlow(String limit, String reason) {
        if (!isClosed() && endedSlow.compareAndSet(false, true)) {
            LOG.warn("slow stream ended session={} reason={}", logged(session), reason);
            shared.metrics().endedSlow(limit);
            runContained(() -> queue.end(Status.RESOURCE_EXHAUSTED.withDescription(reason)));
            // A transport ends the stream only after the data in its buffers, which a slow client does not read.
            identity.closeConnection();
            release();
        }
    }

    /**
     * Runs an action. Its failure ends this stream, and reaches neither other streams nor the thread that applies
     * entries.
     */
    private void runContained(Runnable action) {
        try {
            action.run();
        } catch (Throwable e) {
            fail(e);
        }
    }

    private void fail(Throwable cause) {
        FatalErrors.rethrowIfFatal(cause);
        if (failed.compareAndSet(false, true)) {
            LOG.warn("stream failed session={}", logged(session), cause);
            shared.metrics().streamFailed();
        }
        queue.end(false);
        try {
            out.onError(Status.UNAVAILABLE
                    .withDescription("The server could not send a result. Connect again.")
                    .asRuntimeException());
        } catch (Throwable e) {
            FatalErrors.rethrowIfFatal(e);
            LOG.debug("stream end not sent session={}", logged(session), e);
        }
        identity.closeConnection();
        release();
    }
}
