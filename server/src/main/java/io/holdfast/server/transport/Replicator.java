// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import com.google.common.primitives.Ints;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replicates the log of the leader to one follower.
 *
 * <p>One thread sends the requests and reads their replies, so the state needs no lock. The entries that are appended
 * meanwhile form the next request, which waits for room in the {@link AppendWindow}. A {@link ControlLink} sends
 * heartbeats while a request takes long.
 */
final class Replicator extends LogAppenderBase {
    private static final Logger EVENTS = LoggerFactory.getLogger(Replicator.class);

    /** Result of {@link #unconfirmedNanos} until a majority has replied in this term. */
    static final long NEVER_CONFIRMED = -1;

    private static final int REQUEST_ENTRIES = 1_024;

    /** Timeout for a chunk of a snapshot. With the last one, the follower also waits for the readers of its store. */
    private static final int SNAPSHOT_MILLIS = 30_000;

    /** Lowest speed at which a follower reads and syncs a received snapshot, before it answers the last chunk. */
    private static final int CHECKED_BYTES_PER_MILLI = 10_000;

    private static final int MAX_PAUSE_MILLIS = 50;

    /** Pause after a failed snapshot. The follower deletes the remains meanwhile. */
    private static final int SNAPSHOT_PAUSE_MILLIS = 1_000;

    /** Number of failures in a row after which the cause is logged. */
    private static final int LOGGED_FAILURE = 50;

    private final TransportHooks hooks;
    private final PeerLink link;
    private final AppendWindow window;
    private final ControlLink control;
    private final LongConsumer roundTrips;
    private final long heartbeatNanos;
    private final int timeoutMillis;
    private final long term;
    private final RaftPeerProto self;

    /** The thread of this replicator while it has nothing to send; otherwise null. */
    private volatile @Nullable Thread waiting;

    private boolean installing;
    private volatile boolean awaitsLastChunk;
    private long heartbeatAt = System.nanoTime();

    Replicator(
            RaftServer.Division server,
            LeaderState leader,
            FollowerInfo follower,
            TransportHooks hooks,
            LeadershipRounds rounds,
            NetworkDelay delay,
            PeerLink link,
            PeerLink controlLink) {
        super(server, leader, follower);
        int electionMax = server.properties().maxRpcTimeoutMs();

        this.hooks = hooks;
        this.link = link;
        this.control = new ControlLink(this, hooks, controlLink, link, rounds, delay);
        this.roundTrips = hooks.roundTrips(follower.getId());
        this.heartbeatNanos = TimeUnit.MILLISECONDS.toNanos(server.properties().minRpcTimeoutMs() / 2);
        this.timeoutMillis = 2 * electionMax;
        this.window = new AppendWindow(link, delay, timeoutMillis);
        this.term = server.getInfo().getCurrentTerm();
        this.self =
                RaftPeerProto.newBuilder().setId(server.getId().toByteString()).build();
    }

    /** Returns false also after a resignation. Ratis needs its lock to step down, and a hung write may hold it. */
    @Override
    public boolean isRunning() {
        return super.isRunning() && !hooks.hasResigned(term);
    }

    @Override
    public void run() throws InterruptedException {
        control.start();
        int failures = 0;
        while (isRunning()) {
            if (exchange(failures)) {
                failures = 0;
                awaitWork();
            } else {
                Thread.sleep(installing ? SNAPSHOT_PAUSE_MILLIS : Math.min(failures, MAX_PAUSE_MILLIS));
                installing = false;
                failures++;
            }
        }
    }

    /** Sends the next request or snapshot, and returns whether the follower has accepted it. */
    private boolean exchange(int failures) {
        try {
            if (failures > 0) { // a follower that is down must not make this node read its log or its snapshot
                link.call(FrameType.TERM, control.termRequest(), timeoutMillis / 2);
            }
            SnapshotInfo snapshot = shouldInstallSnapshot();
            return snapshot != null ? install(snapshot) : append();
        } catch (IOException | RuntimeException e) { // also if the entries or the snapshot were deleted meanwhile
            if (failures == LOGGED_FAILURE) {
                EVENTS.info("replication fails; will retry follower={} cause={}", getFollowerId(), e.toString());
            }
            return false;
        }
    }

    private boolean append() throws IOException {
        long next = getFollower().getNextIndex();
        TermIndex previous = before(next);
        if (previous != null && previous.getTerm() == 0 && !continuesAt(previous)) {
            return false;
        }
        AppendEntriesRequestProto request = newRequest(link, entriesFrom(next), previous);
        // A confirmation waits for two heartbeats: one that fetches it, and one that passes it on.
        heartbeatAt =
                System.nanoTime() + heartbeatNanos / (request.getServerRequest().getTimeoutMs() == 0 ? 1 : 2);
        getFollower().updateLastRpcSendTime(request.getEntriesCount() == 0);
        try {
            window.send(next, request);
            boolean isAccepted = true;
            while (isAccepted && !window.isEmpty()) {
                sendAheadUntilReply();
                isAccepted = receive();
            }
            return isAccepted;
        } finally {
            window.clear();
        }
    }

    private @Nullable TermIndex before(long next) throws IOException {
        TermIndex previous = getPrevious(next);
        if (previous == null && next > 0) {
            throw new IOException("entry " + (next - 1) + " was purged");
        }
        return previous;
    }

    /** Sends new entries while the window is open, if the log of the follower is known to fit. */
    private void sendAheadUntilReply() throws IOException {
        while (window.isOpen()
                && isRunning()
                && getFollower().getMatchIndex() == window.oldest().first() - 1) {
            long next = window.newest().end();
            if (next < getRaftLog().getNextIndex() && window.isDue()) {
                sendAhead(next);
            } else if (window.poll()) {
                return;
            }
        }
    }

    /**
     * Sends entries before the previous reply. The follower counts the age of a request from that reply, so this
     * request must not bound its staleness. Heartbeats of the control link do that instead.
     */
    private void sendAhead(long next) throws IOException {
        AppendEntriesRequestProto.Builder request = newRequest(link, entriesFrom(next), before(next)).toBuilder();
        request.getServerRequestBuilder().setTimeoutMs(NEVER_CONFIRMED);
        getFollower().updateLastRpcSendTime(false);
        window.send(next, request.build());
        if (System.nanoTime() - heartbeatAt >= 0) {
            heartbeatAt = System.nanoTime() + heartbeatNanos / 2;
            control.requestHeartbeat();
        }
    }

    /**
     * Returns whether the committed log of the follower ends with the restored snapshot, which has term 0.
     * Otherwise the next request begins at its actual end. Ratis would fail each request with entries instead of
     * reporting that end.
     */
    private boolean continuesAt(TermIndex restored) throws IOException {
        long committed = probe(restored).getFollowerCommit();
        getFollower().setNextIndex(Math.min(committed + 1, getRaftLog().getNextIndex()));
        return committed == restored.getIndex();
    }

    /** Reads the next reply, and returns whether the follower has accepted its request. */
    private boolean receive() throws IOException {
        FollowerInfo follower = getFollower();
        AppendWindow.Sent sent = window.oldest();
        long next = sent.first();
        AppendEntriesReplyProto reply = window.receive();
        replied(reply.getTerm(), sent.at());
        switch (reply.getResult()) {
            case SUCCESS -> {
                if (sent.end() > next) { // a heartbeat does not show that earlier entries are synced
                    confirmed(sent.end() - 1);
                    roundTrips.accept(System.nanoTime() - sent.at());
                } else if (Math.min(next - 1, reply.getFollowerCommit()) > follower.getMatchIndex()) {
                    confirmed(Math.min(next - 1, reply.getFollowerCommit())); // the reply for these entries was lost
                }
                follower.updateCommitIndex(reply.getFollowerCommit());
                return true;
            }
            case INCONSISTENCY ->
                follower.setNextIndex(
                        reply.getNextIndex() == next
                                ? next - 1
                                : Math.min(reply.getNextIndex(), getRaftLog().getNextIndex()));
            case NOT_LEADER, UNRECOGNIZED -> onFollowerTerm(reply.getTerm());
        }
        return false;
    }

    /** Returns a request with the times that {@link PeerRequests} needs. The thread of that link calls this method. */
    AppendEntriesRequestProto newRequest(PeerLink via, List<LogEntryProto> entries, @Nullable TermIndex previous) {
        AppendEntriesRequestProto.Builder request =
                getLeaderState()
                        .newAppendEntriesRequestProto(getFollower(), entries, previous, via.sinceReplyNanos())
                        .toBuilder();
        // Ratis lists all members with their addresses, for its own clients. That is most of a small request.
        request.clearCommitInfos()
                .addCommitInfos(CommitInfoProto.newBuilder()
                        .setServer(self)
                        .setCommitIndex(getRaftLog().getLastCommittedIndex()));
        long unconfirmed = unconfirmedNanos(); // must be read last: the follower subtracts it from the other time
        if (unconfirmed != 0) {
            request.getServerRequestBuilder().setTimeoutMs(unconfirmed);
        }
        return request.build();
    }

    /**
     * Returns the nanoseconds since a majority confirmed this leader. Returns 0 only if the leader and this follower
     * are a majority, so that the follower's own term confirms the leader.
     */
    private long unconfirmedNanos() {
        List<RaftPeerId> others = SocketRpc.otherVoters(getServer());
        if (others.size() <= 2 && others.contains(getFollowerId())) {
            return 0;
        }
        long now = System.nanoTime();
        OptionalLong at = hooks.majorityAt(term, others, now);
        return at.isPresent() ? Math.max(1, now - at.getAsLong()) : NEVER_CONFIRMED;
    }

    /** Notes a reply of the follower. It shows the follower's term only for the time at which its request was sent. */
    void replied(long term, long sentAt) {
        getFollower().updateLastRpcResponseTime();
        hooks.followerReported(getFollowerId(), term, sentAt);
    }

    private List<LogEntryProto> entriesFrom(long first) throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        long end = Math.min(getRaftLog().getNextIndex(), first + REQUEST_ENTRIES);
        int bytes = 0;
        for (long index = first; index < end && bytes < AppendWindow.BYTES; index++) {
            LogEntryProto entry = getRaftLog().get(index);
            if (entry == null) {
                throw new IOException("entry " + index + " was purged");
            }
            entries.add(entry);
            bytes += entry.getSerializedSize();
        }
        return entries;
    }

    private void confirmed(long index) {
        getFollower().updateNextIndex(index + 1);
        getFollower().updateMatchIndex(index);
        getLeaderState().onFollowerSuccessAppendEntries(getFollower());
    }

    /**
     * Returns whether the follower has the last entry of a snapshot. Ratis sends each learner a snapshot, but a log
     * that continues after it would take no further entries.
     */
    private boolean hasEntry(TermIndex entry) throws IOException {
        return probe(entry).getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS;
    }

    /** Sends a request without entries. */
    private AppendEntriesReplyProto probe(TermIndex previous) throws IOException {
        AppendEntriesRequestProto request = newRequest(link, List.of(), previous);
        return AppendEntriesReplyProto.parseFrom(link.call(FrameType.APPEND, request, timeoutMillis));
    }

    private boolean install(SnapshotInfo snapshot) throws IOException {
        if (!hasEntry(snapshot.getTermIndex()) && !send(snapshot)) {
            return false;
        }
        getFollower().setAttemptedToInstallSnapshot();
        getFollower().setSnapshotIndex(snapshot.getIndex());
        confirmed(snapshot.getIndex());
        return true;
    }

    private boolean send(SnapshotInfo snapshot) throws IOException {
        installing = true;
        hooks.sendingSnapshot(getFollower(), snapshot.getIndex(), () -> awaitsLastChunk);
        long bytes = 0;
        for (InstallSnapshotRequestProto chunk :
                newInstallSnapshotRequests(UUID.randomUUID().toString(), snapshot)) {
            bytes += chunk.getSerializedSize();
            InstallSnapshotReplyProto reply = sendChunk(chunk, bytes);
            if (reply.getResult() == InstallSnapshotResult.ALREADY_INSTALLED) {
                break; // the follower has committed all entries of the snapshot
            }
            if (reply.getResult() != InstallSnapshotResult.SUCCESS) {
                onFollowerTerm(reply.getTerm());
                return false;
            }
        }
        installing = false;
        return true;
    }

    /** Sends a chunk. The time for the last one grows with the bytes of all chunks. */
    private InstallSnapshotReplyProto sendChunk(InstallSnapshotRequestProto chunk, long bytes) throws IOException {
        boolean isLast = chunk.getSnapshotChunk().getDone();
        int millis = Ints.saturatedCast(SNAPSHOT_MILLIS + (isLast ? bytes / CHECKED_BYTES_PER_MILLI : 0));
        long began = System.nanoTime();
        awaitsLastChunk = isLast;
        try {
            InstallSnapshotReplyProto reply =
                    InstallSnapshotReplyProto.parseFrom(link.call(FrameType.SNAPSHOT, chunk, millis));
            replied(reply.getTerm(), began);
            return reply;
        } finally {
            awaitsLastChunk = false;
        }
    }

    /** Waits for an entry, or until a heartbeat is due. */
    private void awaitWork() {
        waiting = Thread.currentThread();
        while (isRunning() && !hasAppendEntries() && heartbeatAt - System.nanoTime() > 0) {
            LockSupport.parkNanos(this, heartbeatAt - System.nanoTime());
        }
        waiting = null;
    }

    /**
     * Wakes the thread if it has entries to send. Ratis also calls this for each commit, which the next request
     * reports.
     */
    @Override
    public void notifyLogAppender() {
        Thread thread = waiting;
        if (thread != null && hasAppendEntries()) {
            LockSupport.unpark(thread);
        }
    }

    /**
     * Stops without a wait. The closed links send nothing more, and the thread may be resolving a host name for
     * seconds.
     */
    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        link.close();
        var _ = super.stopAsync();
        control.stop();
        return CompletableFuture.completedFuture(LifeCycle.State.CLOSED);
    }

    /** Returns 0. Only the read index of Ratis needs the ids of calls, and Holdfast does not use it. */
    @Override
    public long getCallId() {
        return 0;
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }
}
