// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.SessionKeepAlive;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.Confirmations;
import io.holdfast.server.gateway.log.LeaderLog;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.gateway.log.Leadership;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives keep-alives, over the stream of the session or over a separate stream. It answers each one after a
 * majority has confirmed a later batch or round.
 *
 * <p>The open streams of a node are bounded: one for each session, and {@link UnopenedStreams} limits the streams
 * without a message.
 */
final class KeepAliveReceiver {
    /** Maximum number of keep-alives of one stream that are unconfirmed. The Java client also remembers no more. */
    static final int UNANSWERED = 64;

    private final Batcher batcher;
    private final UnopenedStreams unopened;
    private final Leadership leadership;
    private final Confirmations confirmations;
    private final Notices notices;
    private final Function<SessionId, Optional<SessionStream>> streamOf;
    private final IntSupplier attached;
    private final Set<KeepAliveCall> open = ConcurrentHashMap.newKeySet();
    private final ConcurrentHashMap<SessionId, KeepAliveCall> streams = new ConcurrentHashMap<>();

    /** Stream that receives keep-alives. */
    interface Source {
        /** Returns the permits for its unconfirmed keep-alives, {@link #UNANSWERED} in total. */
        Semaphore unanswered();

        boolean isClosed();

        /** Returns whether its keep-alives arrive over that stream of the session. */
        default boolean isPartOf(SessionStream stream) {
            return false;
        }

        /** Returns whether its keep-alives only continue a rest. */
        default boolean isResting() {
            return false;
        }

        /** Answers a confirmed keep-alive. It must not block. */
        void answer(long nonce);
    }

    /**
     * @param unopened holds the streams without a message
     * @param streamOf returns the stream of a session on this node; empty if it has none
     * @param attached returns the number of sessions that have a stream on this node
     */
    KeepAliveReceiver(
            LeaderLog log,
            UnopenedStreams unopened,
            Notices notices,
            Function<SessionId, Optional<SessionStream>> streamOf,
            IntSupplier attached) {
        this.streamOf = streamOf;
        this.attached = attached;
        this.confirmations = log.confirmations();
        this.notices = notices;
        this.batcher = log.batcher();
        this.unopened = unopened;
        this.leadership = log.leadership();
    }

    /** Accepts a new stream. Its first message must contain the key of a session. */
    StreamObserver<SessionKeepAlive> open(ServerCallStreamObserver<KeepAliveAnswer> out) {
        KeepAliveCall stream = new KeepAliveCall(this, out);
        open.add(stream);
        unopened.add(stream, System.nanoTime());
        return stream;
    }

    /**
     * Attaches the stream to the session of the key, and returns the session. Returns null if it has refused and
     * ended the stream.
     */
    @Nullable
    SessionId begin(KeepAliveCall stream, SessionKey key) {
        unopened.remove(stream);
        LeaderTerm now = leadership.current();
        if (now == null) {
            stream.end(Status.UNAVAILABLE.withDescription("This node does not lead."));
            return null;
        }
        SessionId session = new SessionId(key.getSession());
        if (!now.leases().hasSecret(session, key.getSecret())) {
            stream.end(Status.UNAUTHENTICATED.withDescription(
                    "There is no " + session + " on this node, or the secret is not that of the session."));
            return null;
        }
        // After a failover, the secret alone must not preserve the session of a user whose credentials were revoked.
        if (now.kernel().policy().isEnabled() && streamOf.apply(session).isEmpty()) {
            stream.end(Status.UNAVAILABLE.withDescription("The session has no connection."));
            return null;
        }
        if (!streams.containsKey(session) && givesWay(now, session, stream, true)) {
            return null;
        }
        KeepAliveCall before = streams.put(session, stream);
        if (before != null) {
            before.end(Status.ABORTED.withDescription("The session has a newer stream for its keep-alives."));
        }
        // The session may have ended after the first check and before the stream was in the map.
        if (!now.leases().hasSecret(session, key.getSecret())) {
            stream.end(Status.UNAVAILABLE.withDescription("The session has ended."));
            return null;
        }
        if (stream.isClosed()) {
            gone(stream);
        }
        return session;
    }

    /** Handles a keep-alive of a separate stream. */
    void arrived(KeepAliveCall stream, SessionId session, long nonce) {
        LeaderTerm now = leadership.current();
        if (now == null) {
            stream.leadershipLost();
        } else if (!givesWay(now, session, stream, false)) {
            arrived(now, session, stream, nonce);
        }
    }

    private boolean givesWay(LeaderTerm now, SessionId session, KeepAliveCall stream, boolean isNew) {
        String user =
                streamOf.apply(session).map(own -> own.identity.login().name()).orElse("");
        return stream.givesWay(isNew, user, now.leases().unconnected(attached.getAsInt()));
    }

    /**
     * Handles a keep-alive. It always extends the lease, but it is not answered while {@link #UNANSWERED} others of the
     * same stream wait.
     */
    void arrived(LeaderTerm now, SessionId session, Source source, long nonce) {
        if (now.leases().renew(session, System.nanoTime())
                && source.unanswered().tryAcquire()) {
            long delay = source.isResting() ? now.leases().restingDelayNanos() : 0;
            confirmations.add(now, batcher, delay, source::isClosed, () -> {
                source.unanswered().release();
                confirmed(now, session, source, nonce);
            });
        }
        streamOf.apply(session)
                .ifPresent(stream -> notices.keepAlive(stream, source.isPartOf(stream), source.isResting()));
    }

    /**
     * Answers a keep-alive, unless the session has lost its connection or the leader has proposed the session's end.
     */
    private static void confirmed(LeaderTerm now, SessionId session, Source source, long nonce) {
        if (now.leases().mayAnswer(session)) {
            source.answer(nonce);
        }
    }

    /**
     * Ends the separate stream of a session that has lost its connection or has a newer one. An answer would extend the
     * client's lease beyond the grace period of the lost connection.
     */
    void end(SessionId session, String reason) {
        KeepAliveCall stream = streams.remove(session);
        if (stream != null) {
            stream.end(Status.UNAVAILABLE.withDescription(reason));
        }
    }

    /** Returns the streams that are open now. */
    List<KeepAliveCall> all() {
        return List.copyOf(open);
    }

    /** Removes a stream that has ended. */
    void gone(KeepAliveCall stream) {
        open.remove(stream);
        unopened.remove(stream);
        SessionId session = stream.session();
        if (session != null) {
            streams.remove(session, stream);
        }
    }
}
