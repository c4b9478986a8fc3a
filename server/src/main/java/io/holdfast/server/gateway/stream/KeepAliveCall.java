// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.SessionKeepAlive;
import io.holdfast.server.gateway.connection.ClientConnections;
import io.holdfast.server.gateway.connection.SecondConnections;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Separate stream for keep-alives. The transport delivers messages on one thread at a time. Any thread answers.
 *
 * <p>It keeps only the latest answer while the transport is not ready.
 */
final class KeepAliveCall
        implements StreamObserver<SessionKeepAlive>, KeepAliveReceiver.Source, UnopenedStreams.Stream {
    private static final Logger LOG = LoggerFactory.getLogger(KeepAliveCall.class);

    private final KeepAliveReceiver keepAlives;
    private final ServerCallStreamObserver<KeepAliveAnswer> out;
    private final ClientConnections.@Nullable Origin origin = ClientConnections.ofThisCall();
    private final Semaphore unanswered = new Semaphore(KeepAliveReceiver.UNANSWERED);
    private volatile @Nullable SessionId session;
    private @Nullable KeepAliveAnswer unsent;
    private boolean closed;

    KeepAliveCall(KeepAliveReceiver keepAlives, ServerCallStreamObserver<KeepAliveAnswer> out) {
        this.keepAlives = keepAlives;
        this.out = out;
        out.setOnReadyHandler(this::sendUnsent);
        out.setOnCancelHandler(this::gone);
    }

    /** Returns the session that its first message proved; null: none yet. */
    @Nullable
    SessionId session() {
        return session;
    }

    /** Ends the stream, and returns true, if other clients need its connection ({@link SecondConnections}). */
    boolean givesWay(boolean isNew, String user, int unconnected) {
        if (origin == null) {
            return false;
        }
        String refusal = isNew
                ? origin.secondConnections().checkNew(origin.connection(), user, unconnected)
                : origin.secondConnections().checkAgain(origin.connection(), user, unconnected);
        if (refusal != null) {
            end(Status.RESOURCE_EXHAUSTED.withDescription(refusal));
        }
        return refusal != null;
    }

    @Override
    public synchronized boolean isClosed() {
        return closed;
    }

    @Override
    public void onNext(SessionKeepAlive keepAlive) {
        if (isClosed()) {
            return;
        }
        SessionId proved = session;
        if (proved == null) {
            session = new SessionId(keepAlive.getSession().getSession());
            proved = keepAlives.begin(this, keepAlive.getSession());
            if (proved != null && origin != null) {
                origin.connection().trust();
            }
        }
        if (proved != null && !isClosed()) {
            keepAlives.arrived(this, proved, keepAlive.getNonce());
        }
    }

    @Override
    public Semaphore unanswered() {
        return unanswered;
    }

    @Override
    public synchronized void answer(long nonce) {
        unsent = KeepAliveAnswer.newBuilder().setNonce(nonce).build();
        sendUnsent();
    }

    private synchronized void sendUnsent() {
        KeepAliveAnswer answer = unsent;
        if (answer == null || closed || !out.isReady()) {
            return;
        }
        unsent = null;
        try {
            out.onNext(answer);
        } catch (Throwable e) { // the thread that applies entries must continue
            FatalErrors.rethrowIfFatal(e);
            LOG.info("keep-alive stream failed session={}", SessionStream.logged(session), e);
            end(Status.INTERNAL.withDescription("The answer could not be sent."));
        }
    }

    @Override
    public void refuseUnopened(String detail) {
        end(Status.RESOURCE_EXHAUSTED.withDescription(detail));
    }

    /** Ends the stream, because this node does not lead any more. */
    void leadershipLost() {
        end(Status.UNAVAILABLE.withDescription("This node does not lead any more."));
    }

    /** Ends the stream with a status. */
    void end(Status status) {
        synchronized (this) {
            if (!closed) {
                closed = true;
                unsent = null;
                try {
                    out.onError(status.asRuntimeException());
                } catch (Throwable e) {
                    FatalErrors.rethrowIfFatal(e);
                    LOG.debug("keep-alive stream could not be ended session={}", SessionStream.logged(session), e);
                }
            }
        }
        keepAlives.gone(this);
    }

    @Override
    public void onError(Throwable failure) {
        gone();
    }

    @Override
    public void onCompleted() {
        synchronized (this) {
            if (!closed) {
                closed = true;
                out.onCompleted();
            }
        }
        keepAlives.gone(this);
    }

    private void gone() {
        synchronized (this) {
            closed = true;
            unsent = null;
        }
        keepAlives.gone(this);
    }
}
