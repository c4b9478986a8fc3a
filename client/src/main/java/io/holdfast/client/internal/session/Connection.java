// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.grpc.Status;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.NodeStream;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.Acknowledge;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Close;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.KeepAlive;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Requests;
import io.holdfast.protocol.v1.Results;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.protocol.v1.Welcome;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The stream of a session to one node. */
final class Connection extends NodeStream<ClientFrame, ServerFrame> {
    /**
     * Maximum number of unsent bytes in the transport with which a new frame is started. Bytes count until they are in
     * the socket's buffer, including those that wait for flow control. The limit is large enough to keep the socket
     * busy, and small enough to bound the delay of later messages.
     */
    private static final int READY_BYTES = 256 << 10;

    /** Receives the events of a connection. The methods run on the transport's thread and must not block. */
    interface Events {
        void welcome(Connection connection, Welcome welcome);

        void results(Connection connection, Results results);

        void keepAliveAnswered(Connection connection, KeepAliveAnswer answer);

        void notice(Connection connection, Notice notice);

        void notLeader(Connection connection, NotLeader notLeader);

        void sessionEnded(Connection connection, SessionEnded.Reason reason);

        void refused(Connection connection, StreamRefused refused);

        /** Handles the readiness of the transport to send again. */
        void ready(Connection connection);

        /** Handles the end of the stream. No other event follows. */
        void broken(Connection connection, Status status);
    }

    private final Route route;
    private final Channels channels;
    private final ConnectProgress progress;
    private final Session session;
    private final Events events;
    private final LongSupplier nanoTime;
    private final long helloAt;
    private final AtomicLong requestBytes = new AtomicLong();
    private final KeptFrames kept = new KeptFrames();
    private volatile long lastMessageAt;
    private volatile long received;

    // Only the thread of the transport uses the following fields.
    private boolean hasWelcome;
    private @Nullable Notice lastNotice;

    Connection(
            Route route,
            Channels channels,
            ConnectProgress progress,
            Session session,
            Events events,
            LongSupplier nanoTime) {
        this.channels = channels;
        this.route = route;
        this.progress = progress;
        this.session = session;
        this.events = events;
        this.nanoTime = nanoTime;
        this.helloAt = nanoTime.getAsLong();
        this.lastMessageAt = helloAt;
    }

    /**
     * Opens a stream over its own connection and sends {@code Hello}.
     *
     * @throws IllegalArgumentException if the address is invalid
     */
    static Connection open(
            Route route, Channels channels, Session session, Hello hello, Events events, LongSupplier nanoTime) {
        Connection connection =
                new Connection(route, channels, new ConnectProgress(nanoTime), session, events, nanoTime);
        try {
            SessionsGrpc.newStub(channels.forStreams(route, connection.progress))
                    .withOnReadyThreshold(READY_BYTES)
                    .connect(connection);
            connection.sendMessage(ClientFrame.newBuilder().setHello(hello).build());
        } catch (Throwable e) {
            connection.abandon("It was not begun");
            throw e;
        }
        return connection;
    }

    Route route() {
        return route;
    }

    /** Returns the name of the route in messages. */
    String address() {
        return route.toString();
    }

    /** Returns the progress of the connection. */
    ConnectProgress progress() {
        return progress;
    }

    /** Returns the session that the connection was opened for. */
    Session session() {
        return session;
    }

    /** Returns the time at which {@code Hello} was sent. */
    long helloAt() {
        return helloAt;
    }

    /**
     * Returns the time of the last message from the node, over this connection or that of the keep-alives. Before the
     * first message, returns the time of {@code Hello}.
     */
    long lastMessageAt() {
        return lastMessageAt;
    }

    /**
     * Records the last command that the node had received when it accepted the connection; 0 if the node does not
     * report it.
     */
    void welcomed(long lastSequence) {
        received = lastSequence;
    }

    /** Returns the last command that the node has certainly received; 0 if this is unknown. */
    long received() {
        return received;
    }

    /** Returns the number of bytes that have arrived, and of the requests that were sent. */
    long traffic() {
        return progress.receivedBytes() + requestBytes.get();
    }

    /** Records that the node has answered over another connection. */
    void answeredElsewhere() {
        lastMessageAt = nanoTime.getAsLong();
    }

    /** Defers the events of all further frames until {@link #releaseFrames}. */
    void keepFrames() {
        kept.begin();
    }

    /** Returns whether a deferred frame is an answer, and the stream is still open. */
    boolean hasKeptAnswer() {
        return kept.hasAnswer() && !isOver();
    }

    /** Reports the deferred frames, on the thread of the transport. */
    void releaseFrames() {
        runOnTransport(() -> kept.release(this::reportDeferred));
    }

    private void reportDeferred(ServerFrame frame) {
        try {
            if (!isOver()) {
                report(frame);
            }
        } catch (Throwable e) { // as the transport does; the next connection requests the results again
            onError(e);
        }
    }

    /** Runs a task on the thread of the transport. */
    void runOnTransport(Runnable task) {
        channels.afterSending(task);
    }

    /** Sends requests. If the stream ends meanwhile, the next connection sends them again. */
    void send(Requests requests) {
        requestBytes.addAndGet(requests.getSerializedSize());
        sendMessage(ClientFrame.newBuilder().setRequests(requests).build());
    }

    void sendKeepAlive(long nonce, boolean isIdle) {
        sendMessage(ClientFrame.newBuilder()
                .setKeepAlive(KeepAlive.newBuilder().setNonce(nonce).setIdle(isIdle))
                .build());
    }

    /** Ends the session. The end does not take back these outcomes, which callers have received. */
    void sendClose(List<Long> outcomes) {
        for (int from = 0; from < outcomes.size(); from += Acknowledgements.MOST_PER_REQUEST) {
            int to = Math.min(outcomes.size(), from + Acknowledgements.MOST_PER_REQUEST);
            Acknowledge.Builder some = Acknowledge.newBuilder().addAllSequences(outcomes.subList(from, to));
            send(Requests.newBuilder()
                    .addRequests(Request.newBuilder().setAcknowledge(some))
                    .build());
        }
        sendMessage(
                ClientFrame.newBuilder().setClose(Close.getDefaultInstance()).build());
    }

    @Override
    protected void becameReady() {
        progress.begin(ConnectProgress.Step.OPEN);
        events.ready(this);
    }

    @Override
    protected void messageReceived(ServerFrame frame) {
        progress.begin(ConnectProgress.Step.OPEN);
        if (!frame.hasNotice()) { // a leader that has lost its majority still sends notices
            lastMessageAt = nanoTime.getAsLong();
        }
        if (!kept.keep(frame)) {
            report(frame);
        }
    }

    private void report(ServerFrame frame) {
        switch (frame.getFrameCase()) {
            case NOTICE -> noticeReceived(frame.getNotice());
            case RESULTS -> events.results(this, frame.getResults());
            case KEEP_ALIVE -> events.keepAliveAnswered(this, frame.getKeepAlive());
            case WELCOME -> {
                hasWelcome = true;
                events.welcome(this, frame.getWelcome());
            }
            case NOT_LEADER -> events.notLeader(this, frame.getNotLeader());
            case SESSION_ENDED ->
                events.sessionEnded(this, frame.getSessionEnded().getReason());
            case REFUSED -> events.refused(this, frame.getRefused());
            case FRAME_NOT_SET -> {
                // ignore frames that only newer servers send
            }
        }
    }

    /** Drops a repeated notice, which would wake the session thread. Before Welcome, each one extends the wait. */
    private void noticeReceived(Notice notice) {
        if (lastNotice == null || !notice.equals(lastNotice)) {
            events.notice(this, notice);
            lastNotice = hasWelcome ? notice : null;
        }
    }

    @Override
    protected void ended(Status status) {
        events.broken(this, status);
    }

    @Override
    public String toString() {
        return "connection to " + route;
    }
}
