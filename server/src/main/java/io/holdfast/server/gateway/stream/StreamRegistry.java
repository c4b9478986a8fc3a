// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.SessionId;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.gateway.log.Leadership;
import io.holdfast.statemachine.log.SessionMode;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Registers the session streams that are open, and the stream of each session that has one.
 *
 * <p>Safe for any thread.
 */
final class StreamRegistry {
    private final OpenStreams open;
    private final FlowControl flow;
    private final OpenCursors cursors;
    private final KeepAliveReceiver keepAlives;
    private final Leadership leadership;
    private final Notices notices;
    private final ConcurrentHashMap<SessionId, SessionStream> attached = new ConcurrentHashMap<>();
    private final AtomicInteger connected = new AtomicInteger();

    StreamRegistry(
            OpenStreams open,
            FlowControl flow,
            OpenCursors cursors,
            KeepAliveReceiver keepAlives,
            Notices notices,
            Leadership leadership) {
        this.notices = notices;
        this.open = open;
        this.flow = flow;
        this.cursors = cursors;
        this.keepAlives = keepAlives;
        this.leadership = leadership;
    }

    /** Adds a new stream, and refuses it if the node has too many. */
    void add(SessionStream stream) {
        open.add(stream, System.nanoTime());
        flow.opened(stream);
    }

    /** Returns the notices of the streams. */
    Notices notices() {
        return notices;
    }

    /** Returns the stream of the session; null if it has none. */
    @Nullable
    SessionStream of(SessionId session) {
        return attached.get(session);
    }

    /** Returns the number of sessions that have a stream, except those of single calls. */
    int attached() {
        return connected.get();
    }

    private void count(@Nullable SessionStream stream, int change) {
        if (stream != null && stream.identity.mode() == SessionMode.STREAM) {
            connected.addAndGet(change);
        }
    }

    /** Attaches the stream to the session. Returns the stream that it replaces; null if there is none. */
    @Nullable
    SessionStream attach(SessionId session, SessionStream stream) {
        keepAlives.end(session, "The session has a newer connection.");
        SessionStream before = attached.put(session, stream);
        count(before, -1);
        count(stream, 1);
        return before;
    }

    /** Detaches the stream of a session that has ended, and returns the stream; null if there is none. */
    @Nullable
    SessionStream sessionEnded(SessionId session) {
        keepAlives.end(session, "The session has ended.");
        SessionStream stream = attached.remove(session);
        count(stream, -1);
        return stream;
    }

    /**
     * Removes a stream that has ended. The grace period of its session begins, unless the session has another stream.
     * It begins later if a reported lag lets the client notice the end later.
     */
    void remove(SessionStream stream) {
        open.remove(stream);
        flow.gone(stream);
        long lagNanos = notices.remove(stream);
        stream.releaseClaim();
        cursors.closeAll(stream);
        SessionId session = stream.session();
        if (session != null && attached.remove(session, stream)) {
            count(stream, -1);
            LeaderTerm now = leadership.current();
            if (now != null) {
                now.leases().detach(session, System.nanoTime() + lagNanos);
            }
            keepAlives.end(session, "The session has no connection.");
        }
    }

    /** Returns the streams that are open now. */
    List<SessionStream> all() {
        return open.all();
    }

    /** Returns the number of open streams. */
    int size() {
        return open.size();
    }
}
