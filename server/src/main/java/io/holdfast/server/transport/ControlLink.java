// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import com.google.common.util.concurrent.Uninterruptibles;
import io.holdfast.server.threads.NodeThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Second connection from the leader to a follower, with its own thread, for requests that must not wait behind entries:
 * those of {@link LeadershipRounds}, and heartbeats while the follower receives or syncs entries for long.
 */
final class ControlLink {
    private static final Logger LOG = LoggerFactory.getLogger(ControlLink.class);

    /**
     * Fraction of the minimum election timeout without a reply after which this link sends a heartbeat. The replicator
     * sends its own after one half.
     */
    private static final double HEARTBEAT = 0.55;

    /**
     * Time without a request after which the link is probed, so that a round finds a working connection. The reply also
     * says whether the follower's disk has room.
     */
    private static final long IDLE_NANOS = NetworkDelay.PERIOD_NANOS;

    private static final long PAUSE_MILLIS = 50;

    private final Replicator replicator;
    private final TransportHooks hooks;
    private final PeerLink link;
    private final PeerLink entriesLink;
    private final LeadershipRounds rounds;
    private final NetworkDelay delay;
    private final RaftRpcRequestProto termRequest;
    private final int timeoutMillis;
    private final Thread thread;
    private volatile boolean isHeartbeatRequested;
    private long usedAt = System.nanoTime() - IDLE_NANOS;

    ControlLink(
            Replicator replicator,
            TransportHooks hooks,
            PeerLink link,
            PeerLink entriesLink,
            LeadershipRounds rounds,
            NetworkDelay delay) {
        RaftServer.Division server = replicator.getServer();
        this.replicator = replicator;
        this.hooks = hooks;
        this.link = link;
        this.entriesLink = entriesLink;
        this.rounds = rounds;
        this.delay = delay;
        this.termRequest = RaftRpcRequestProto.newBuilder()
                .setRequestorId(server.getId().toByteString())
                .setReplyId(replicator.getFollowerId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                        server.getMemberId().getGroupId()))
                .build();
        this.timeoutMillis = server.properties().maxRpcTimeoutMs();
        this.thread = NodeThreads.create("control-" + replicator.getFollowerId(), this::run);
    }

    RaftRpcRequestProto termRequest() {
        return termRequest;
    }

    void start() {
        thread.start();
    }

    /** Sends a heartbeat soon. Any thread may call this method. */
    void requestHeartbeat() {
        isHeartbeatRequested = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        Runnable wake = () -> LockSupport.unpark(thread);
        rounds.addListener(wake);
        try {
            while (replicator.isRunning()) {
                tryStep();
            }
        } finally {
            rounds.removeListener(wake);
        }
    }

    private void tryStep() {
        try {
            step();
        } catch (IOException | RuntimeException e) {
            LOG.debug("request failed follower={} cause={}", replicator.getFollowerId(), e.toString());
            hooks.roomReported(replicator.getFollowerId(), false);
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(PAUSE_MILLIS));
        }
    }

    private void step() throws IOException {
        long now = System.nanoTime();
        entriesLink.abortIfOverdue(now);
        long heartbeatMillis =
                (long) (HEARTBEAT * replicator.getServer().properties().minRpcTimeoutMs())
                        - replicator.getFollower().getLastRpcResponseTime().elapsedTimeMs();
        // A reply counts only for a round that began before its request was sent.
        LeadershipRounds.Round round = rounds.waitingFor(replicator.getFollowerId());
        if (heartbeatMillis <= 0) {
            replicator.getLeaderState().checkHealth(replicator.getFollower());
            heartbeat(round);
        } else if (isHeartbeatRequested && now - usedAt < IDLE_NANOS) {
            heartbeat(round);
        } else if (round != null || now - usedAt >= IDLE_NANOS) {
            usedAt = now;
            TermIndexProto reply = TermIndexProto.parseFrom(link.call(FrameType.TERM, termRequest, timeoutMillis));
            delay.probed(System.nanoTime() - now);
            if (round != null && !round.reply(replicator.getFollowerId(), reply.getTerm())) {
                replicator.onFollowerTerm(reply.getTerm());
            }
            hooks.roomReported(replicator.getFollowerId(), reply.getIndex() == FrameType.HAS_ROOM);
        } else {
            long untilProbe = IDLE_NANOS - (now - usedAt);
            LockSupport.parkNanos(this, Math.min(TimeUnit.MILLISECONDS.toNanos(heartbeatMillis), untilProbe));
        }
    }

    /** Sends a heartbeat that refers to no entry, and therefore commits none. It also serves a round. */
    private void heartbeat(LeadershipRounds.@Nullable Round round) throws IOException {
        isHeartbeatRequested = false;
        AppendEntriesRequestProto request = replicator.newRequest(link, List.of(), null).toBuilder()
                .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                .build();
        long began = System.nanoTime();
        AppendEntriesReplyProto reply =
                AppendEntriesReplyProto.parseFrom(link.call(FrameType.APPEND, request, timeoutMillis));
        replicator.replied(reply.getTerm(), began);
        if (reply.getTerm() > request.getLeaderTerm()) {
            replicator.onFollowerTerm(reply.getTerm());
        } else if (round != null) {
            round.reply(replicator.getFollowerId(), reply.getTerm());
        }
    }

    /** Ends the link, after its replicator has stopped. The current round fails, because it may need this follower. */
    void stop() {
        link.close();
        LockSupport.unpark(thread);
        rounds.abort(replicator.getFollowerId());
    }
}
