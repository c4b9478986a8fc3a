// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.server.gateway.log.LeaderTerm;
import java.util.List;

/** Tasks that concern all streams of a node. Most of them run at the ticks of housekeeping. */
public final class StreamUpkeep {
    private final StreamContext context;

    StreamUpkeep(StreamContext context) {
        this.context = context;
    }

    /**
     * Answers the clients that have connected during an election, if there is a leader now. Returns whether any still
     * wait.
     */
    public boolean answerWaitingClients() {
        return context.handshake.answerWaiting();
    }

    /**
     * Sends notices to clients whose Hello waits. One thread calls this method at each tick of the leader.
     *
     * @param now by {@link System#nanoTime}
     */
    public void sendNotices(LeaderTerm term, long now) {
        context.streams.notices().tick(term, now);
    }

    /** Returns the number of open session streams. */
    public int connections() {
        return context.streams.size();
    }

    /** Sets an action that runs after each entry of this leader, on the thread that applies it. It must not block. */
    public void afterEachEntry(Runnable action) {
        context.delivery.afterEachEntry(action);
    }

    /** Sets an action that runs after each Hello, also on a node that does not lead. It must not block. */
    public void afterEachHello(Runnable action) {
        context.handshake.afterEachHello(action);
    }

    /**
     * Reads paused streams that have room again, and ends slow and stalled streams. Returns whether any are still
     * paused.
     */
    public boolean resumeReading() {
        context.flow.endSlowReaders();
        context.flow.endStalled(System.nanoTime());
        context.flow.resumeReading();
        return context.flow.paused() > 0;
    }

    /** Ends the session streams and keep-alive streams that have sent no message in time. */
    public void endSilentStreams() {
        context.unopened.endSilent(System.nanoTime());
    }

    /** Ends the streams whose tokens have expired. */
    public void endExpiredLogins() {
        LeaderTerm now = context.leadership.current();
        if (now != null) {
            context.handshake.endInvalid(now);
        }
    }

    /** Closes the cursors that were not used for a minute. */
    public void closeUnusedCursors() {
        context.cursors.closeUnused(System.nanoTime());
    }

    /** Returns the bytes of requests that this node holds and that are in no entry yet. */
    public long queuedBytes() {
        return context.flow.queuedBytes();
    }

    /**
     * Discards the sessions that are being opened, and returns an action that ends the streams that are open now. The
     * action may block, and may run after the next term has begun.
     */
    public Runnable abandonAll() {
        context.permissions.abandonRemovals();
        context.handshake.clear();
        List<SessionStream> ended = context.streams.all();
        List<KeepAliveCall> endedKeepAlives = context.keepAlives.all();
        return () -> {
            NotLeader hint = context.directory.hint();
            ended.forEach(stream -> stream.notLeader(hint));
            endedKeepAlives.forEach(KeepAliveCall::leadershipLost);
        };
    }
}
