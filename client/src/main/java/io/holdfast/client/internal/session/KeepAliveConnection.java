// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.grpc.Channel;
import io.grpc.Status;
import io.holdfast.client.internal.transport.NodeStream;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.SessionKeepAlive;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.protocol.v1.SessionsGrpc;

/** A stream for keep-alives to one node. Only the session thread sends. All other methods are thread-safe. */
final class KeepAliveConnection extends NodeStream<SessionKeepAlive, KeepAliveAnswer> {
    private static final long NONE = Long.MIN_VALUE;

    /** Receives the events of a stream. The methods run on the transport's thread and must not block. */
    interface Events {
        /** Handles the readiness of the transport to send. */
        void ready(KeepAliveConnection stream);

        void answered(KeepAliveConnection stream, KeepAliveAnswer answer);

        /** Handles the end of the stream, unless {@link #abandon} has ended it. */
        void broken(KeepAliveConnection stream, Status status);
    }

    private final SessionKey key;
    private final Events events;
    private volatile boolean proven;
    private volatile long unansweredSince = NONE;
    private boolean introduced;

    private KeepAliveConnection(SessionKey key, Events events) {
        this.key = key;
        this.events = events;
    }

    static KeepAliveConnection open(Channel channel, SessionKey key, Events events) {
        KeepAliveConnection stream = new KeepAliveConnection(key, events);
        SessionsGrpc.newStub(channel).keepAlive(stream);
        return stream;
    }

    /** Returns whether the node has answered over this stream, so that no other connection is needed. */
    boolean isProven() {
        return proven;
    }

    /** Returns whether a keep-alive has been without an answer for longer than the given time. */
    boolean isSilent(long now, long nanos) {
        long since = unansweredSince;
        return since != NONE && now - since > nanos;
    }

    /** Sends a keep-alive, unless the transport is not ready. */
    void send(long nonce, long now) {
        if (!isReady()) {
            return;
        }
        SessionKeepAlive.Builder keepAlive = SessionKeepAlive.newBuilder().setNonce(nonce);
        if (!introduced) {
            introduced = true;
            keepAlive.setSession(key);
        }
        if (unansweredSince == NONE) {
            unansweredSince = now;
        }
        sendMessage(keepAlive.build());
    }

    @Override
    protected void becameReady() {
        events.ready(this);
    }

    @Override
    protected void messageReceived(KeepAliveAnswer answer) {
        proven = true;
        unansweredSince = NONE;
        events.answered(this, answer);
    }

    @Override
    protected void ended(Status status) {
        events.broken(this, status);
    }
}
