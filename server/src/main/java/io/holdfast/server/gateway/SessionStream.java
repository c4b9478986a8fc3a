// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.protocol.v1.Welcome;
import io.holdfast.server.access.LoginException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stream of one client. The client sends Hello first, the gateway attaches the stream to a session, and then both sides
 * send frames until one of them ends the stream.
 *
 * <p>A command takes this way to the log: {@link #onNext}, {@link RequestWindow}, {@link RequestRouter}, {@link
 * Batcher}.
 *
 * <p>The transport delivers frames on one thread at a time. Any thread sends results.
 */
final class SessionStream
        implements StreamObserver<ClientFrame>, KeepAliveReceiver.Source, RequestWindow.Target, UnopenedStreams.Stream {
    private static final Logger LOG = LoggerFactory.getLogger(SessionStream.class);

    final RequestTimes times;
    final StreamIdentity identity = new StreamIdentity();

    private final StreamContext context;
    private final ServerCallStreamObserver<ServerFrame> out;
    private final FrameQueue queue;
    private final ResultSizes sizes = new ResultSizes();
    private final RequestWindow window;

    private final Semaphore unanswered = new Semaphore(KeepAliveReceiver.UNANSWERED);
    /** Set by the first thread that ends the stream as slow, so that the metrics count it once. */
    private final AtomicBoolean endedSlow = new AtomicBoolean();
    /** Set by the first thread that fails to send, so that the metrics count it once. */
    private final AtomicBoolean failed = new AtomicBoolean();

    private volatile @Nullable SessionId session;
    private volatile long generation;
    private volatile @Nullable RequestRate rate;
    private @Nullable Runnable releaseClaim;
    private boolean greeted;
    /** True if the client has sent requests, so that it has received Welcome. */
    private boolean confirmed;

    SessionStream(StreamContext context, ServerCallStreamObserver<ServerFrame> out) {
        this.context = context;
        this.out = out;
        this.times = new RequestTimes(context.metrics().requests());
        this.queue = new FrameQueue(out, context.flow().unsentBytes());
        this.window = new RequestWindow(this, sizes, context.flow().waitingBytes());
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
        synchronized (this) {
            releaseClaim = release;
        }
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
        Runnable release;
        synchronized (this) {
            release = releaseClaim;
            releaseClaim = null;
        }
        if (release != null) {
            release.run();
        }
    }

    @Override
    public boolean isClosed() {
        return queue.isClosed();
    }

    @Override
    public long unsentBytes() {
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

    // ---- frames of the client

    @Override
    public void onNext(ClientFrame frame) {
        if (isClosed()) {
            return; // the client sends the frame again over its next stream
        }
        if (frame.getSerializedSize() > Limits.FRAME_BYTES) {
            refuse(
                    "The frame has " + frame.getSerializedSize() + " bytes; the limit is " + Limits.FRAME_BYTES
                            + ". Send fewer requests in one frame, or smaller values.",
                    false);
            return;
        }
        SessionId attached = session;
        switch (frame.getFrameCase()) {
            case HELLO -> hello(frame.getHello());
            case REQUESTS, KEEP_ALIVE, CLOSE -> {
                if (attached == null) {
                    refuse("Send Hello first, and wait for Welcome.", false);
                } else {
                    receive(attached, frame);
                }
            }
            case FRAME_NOT_SET ->
                refuse(
                        "This version of the server does not support a frame. Use a client of a matching release.",
                        false);
        }
        context.flow().readOn(this);
    }

    private void hello(Hello hello) {
        if (greeted) {
            refuse("Send Hello only once over a stream.", false);
            return;
        }
        greeted = true;
        context.handshake().hello(this, hello);
    }

    private void receive(SessionId attached, ClientFrame frame) {
        LeaderTerm term = context.leadership().current();
        if (term == null) {
            notLeader(context.directory().hint());
        } else if (frame.hasRequests()) {
            if (!confirmed) {
                confirmed = true;
                term.leases().confirm(attached);
            }
            frame.getRequests().getRequestsList().forEach(window::add);
            window.pump();
        } else if (frame.hasKeepAlive()) {
            context.keepAlives()
                    .arrived(term, attached, this, frame.getKeepAlive().getNonce());
        } else {
            closeSession();
        }
    }

    /** Closes the session after the requests that the stream has received. */
    void closeSession() {
        window.add(null);
        window.pump();
    }

    @Override
    public void forward(@Nullable Request request, int bytes, WindowShare share) {
        SessionId attached = session;
        if (attached != null) {
            context.router().route(this, attached, request, bytes, share);
        }
    }

    @Override
    public boolean hasRoom() {
        SessionId attached = session;
        return attached == null || context.router().hasRoom(attached);
    }

    @Override
    public void failed(RuntimeException failure) {
        LOG.error("request failed session={}", session, failure);
        refuse("The server failed to handle this request. The log of the leader has the cause.", true);
    }

    /** Requests the next frame from the client. */
    void request() {
        out.request(1);
    }

    /** Returns whether the node reads no further frame of the client now. */
    boolean isPaused() {
        return context.flow().isPaused(this);
    }

    @Override
    public void onError(Throwable failure) {
        clientEnded(false);
    }

    @Override
    public void onCompleted() {
        clientEnded(true);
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
            context.permissions().audit(identity.login(), result);
            int bytes = result.getSerializedSize();
            boolean first = queue.add(result, bytes);
            sizes.learn(result, bytes);
            endIfSlow();
            return first;
        } catch (Throwable e) {
            fail(e);
            return false;
        }
    }

    /** Sends the results that were added, as far as the client reads them. */
    void flush() {
        runContained(queue::flush);
        endIfSlow();
        if (!window.isEmpty()) {
            window.pump();
        }
    }

    private void drain() {
        runContained(queue::drain);
        window.pump();
    }

    /**
     * Ends slow streams. This is called for each result, because the results of one entry may be larger than the heap.
     */
    private void endIfSlow() {
        context.flow().endSlowReaders();
        if (unsentBytes() > FlowControl.UNSENT_BYTES_PER_STREAM) {
            endSlow(
                    FlowControl.UNSENT_PER_STREAM,
                    "The client has not read " + unsentBytes() + " bytes of its results; the limit is "
                            + FlowControl.UNSENT_BYTES_PER_STREAM + ". Read results faster, or request less at once.");
        }
    }

    @Override
    public Semaphore unanswered() {
        return unanswered;
    }

    @Override
    public void answer(long nonce) {
        runContained(() -> queue.answerKeepAlive(nonce));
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
        LOG.info("stream refused session={} reason={}", session, detail);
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
    private void clientEnded(boolean isHalfClosed) {
        runContained(() -> queue.end(isHalfClosed));
        release();
    }

    private void release() {
        window.close();
        context.streams().remove(this);
    }

    /**
     * Ends the stream, because its client reads its results too slowly. The client receives them over its next
     * connection.
     *
     * @param limit the name of the limit that is exceeded
     */
    void endSlow(String limit, String reason) {
        if (!isClosed() && endedSlow.compareAndSet(false, true)) {
            LOG.warn("slow stream ended session={} reason={}", session, reason);
            context.metrics().endedSlow(limit);
            runContained(() -> queue.end(Status.RESOURCE_EXHAUSTED.withDescription(reason)));
            // gRPC ends the stream only after the data in its buffers, which a slow client does not read.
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
            LOG.warn("stream failed session={}", session, cause);
            context.metrics().streamFailed();
        }
        queue.end(false);
        try {
            out.onError(Status.UNAVAILABLE
                    .withDescription("The server could not send a result. Connect again.")
                    .asRuntimeException());
        } catch (Throwable e) {
            FatalErrors.rethrowIfFatal(e);
            LOG.debug("stream end not sent session={}", session, e);
        }
        identity.closeConnection();
        release();
    }
}
