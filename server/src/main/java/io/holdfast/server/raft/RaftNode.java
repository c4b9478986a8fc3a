// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.protocol.v1.LogEnd;
import io.holdfast.protocol.v1.Query;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.server.tls.PortTls;
import io.holdfast.server.transport.SocketRpc;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.SnapshotAnswer;
import io.holdfast.statemachine.StateCursor;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.store.StoreStatistics;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Member of the Raft group. Starts Ratis on this node, takes snapshots, and reports the state of the group. */
public final class RaftNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    private final RaftServer server;
    private final ReplicatedState state;
    private final StalenessTracker staleness = new StalenessTracker(System::nanoTime);
    private final RaftServer.Division division;
    private final MemberProgress progress;
    private final GroupFolder group;
    private final NodeHooks hooks;
    private final Stalls stalls;
    private final LogMark mark;
    private final PeerReports reports;
    /** A new id for each start: Ratis answers a known pair of client and call from its cache. */
    private final ClientId clientId = ClientId.randomId();

    private final AtomicLong calls = new AtomicLong();
    private final SnapshotWriter snapshots;

    private RaftNode(
            RaftServer server, GroupFolder group, ReplicatedState state, NodeHooks hooks, LogMark mark, Stalls stalls)
            throws IOException {
        this.server = server;
        this.state = state;
        this.division = server.getDivision(group.id());
        this.progress = new MemberProgress(division);
        this.group = group;
        this.hooks = hooks;
        this.stalls = stalls;
        this.reports = hooks.reports();
        this.mark = mark;
        this.snapshots = new SnapshotWriter(division, group, state, progress);
    }

    /**
     * Starts Raft on this node. Its log must have passed {@link LogCheck}.
     *
     * @param cluster the group of the node's cluster ({@link ClusterIds#group})
     * @param self the peer id of this node
     * @param peers the members that form the group; empty if this node waits until the leader adds it
     * @param folder the data folder
     */
    public static RaftNode start(
            NodeConfig config,
            Optional<PortTls> tls,
            RaftGroupId cluster,
            RaftPeerId self,
            Collection<RaftPeer> peers,
            Path folder,
            FatalErrorHandler fatalErrors,
            LeadershipListener listener,
            ApplyMetrics metrics)
            throws IOException {
        GroupFolder group = GroupFolder.of(cluster, folder);
        FileTrees.createPrivate(group.storage());
        ReplicatedState state = new ReplicatedState(
                folder.resolve("store"),
                fatalErrors,
                listener,
                metrics,
                config.limits().counts().stateHashes());
        Stalls stalls = new Stalls(metrics.waits(), config.raft().electionMax());
        NodeHooks hooks = NodeHooks.of(config, tls, folder, group, state.followers(), stalls, metrics);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(self)
                .setGroup(RaftGroup.valueOf(group.id(), peers))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(hooks.timeout())
                .setParameters(SocketRpc.parameters(hooks))
                .setStateMachine(state)
                .build();
        try {
            hooks.timeout().attach(server.getDivision(group.id()));
            server.start();
            LogMark mark = LogMark.follow(folder, self.toString(), state::getLastAppliedTermIndex, metrics.waits());
            return new RaftNode(server, group, state, hooks, mark, stalls);
        } catch (IOException | RuntimeException e) {
            server.close();
            state.close(); // Ratis does not close it if the start fails
            throw e;
        }
    }

    /**
     * Takes a snapshot on this node. The future returns the index of the snapshot. If it fails, the node keeps its log
     * and continues.
     */
    public CompletableFuture<Long> takeSnapshot() {
        return snapshots.take();
    }

    /** Takes a snapshot from which this node can restart. Ratis does not receive it, so the log stays. */
    public CompletableFuture<Long> takeLocalSnapshot() {
        return snapshots.takeLocal();
    }

    /**
     * Frees the space of deleted data, and takes a snapshot. The future returns its index.
     *
     * @param room returns the bytes that may be written meanwhile
     */
    public CompletableFuture<Long> reclaimSpace(LongSupplier room) {
        return snapshots.reclaim(room);
    }

    /** Returns for how many nanoseconds the last snapshot prevented this node from applying entries. */
    public long snapshotPauseNanos() {
        return state.snapshotPauseNanos();
    }

    /** Returns the state of the group that this node knows. */
    public DivisionInfo info() {
        return division.getInfo();
    }

    /** Returns the current members. */
    public List<RaftPeer> peers() {
        return List.copyOf(division.getRaftConf().getCurrentPeers());
    }

    public boolean isMember() {
        return division.getRaftConf().getPeer(server.getId()) != null;
    }

    /** Returns the leader that this node knows; null if it knows none. */
    public @Nullable RaftPeer leader() {
        RaftPeerId id = division.getInfo().getLeaderId();
        return id == null ? null : division.getRaftConf().getPeer(id);
    }

    public long committedIndex() {
        return division.getRaftLog().getLastCommittedIndex();
    }

    /**
     * Returns the commit index that the leader has reported; -1 if it has reported none since this node started. The
     * commit index of this node itself never exceeds its own log.
     */
    public long leadersCommit() {
        RaftPeerId leader = division.getInfo().getLeaderId();
        StalenessTracker.LeaderReport report = reports.ofLeader(info().getCurrentTerm());
        if (report != null) { // Ratis ignores the commit index in a request that does not fit its log
            return report.committed();
        }
        return division.getCommitInfos().stream()
                .filter(info -> leader != null
                        && leader.equals(RaftPeerId.valueOf(info.getServer().getId())))
                .mapToLong(RaftProtos.CommitInfoProto::getCommitIndex)
                .findFirst()
                .orElse(-1);
    }

    /** Returns the milliseconds since this node, as a follower, has received a message from its leader. */
    public long leaderSilentMillis() {
        return division.getInfo()
                .getRoleInfoProto()
                .getFollowerInfo()
                .getLeaderInfo()
                .getLastRpcElapsedTimeMs();
    }

    /** Returns whether this node is a follower of another node that it has received a message from in that time. */
    public boolean followsLeader(Duration within) {
        return division.getInfo().isFollower() && leader() != null && leaderSilentMillis() < within.toMillis();
    }

    /** Returns the guard that checks the votes of this node. */
    public VoteGuard votes() {
        return hooks.guard();
    }

    NodeHooks hooks() {
        return hooks;
    }

    public Stalls stalls() {
        return stalls;
    }

    /** Notes the progress of elections and of applying. Always the same thread calls this method, periodically. */
    public void noteProgress() {
        hooks.elections().observe(info().getCurrentTerm(), info().getLeaderId() != null);
        long applied = info().getLastAppliedIndex();
        stalls.noteApplied(applied, kernel() != null && committedIndex() > applied);
    }

    /** Stops the heartbeats of a term, so that the others elect a leader. It needs no disk and no lock of Ratis. */
    public void resign(long term) {
        hooks.elections().resign(term);
    }

    /** Returns whether this node has resigned, and Ratis has not stepped down yet. */
    public boolean hasResigned() {
        return info().isLeader() && hooks.hasResigned(info().getCurrentTerm());
    }

    public LogEnd logEnd() {
        LogEnd end = LogEnds.of(division);
        return hooks.hasResigned(end.getLedTerm())
                ? end.toBuilder().clearLedTerm().build()
                : end;
    }

    /** Returns the peer id of this node. */
    public RaftPeerId id() {
        return server.getId();
    }

    /** Returns the tracker of the members' progress. */
    public MemberProgress progress() {
        return progress;
    }

    /** Returns the latest configuration of the group in this node's log. */
    public PeerSet peerSet() {
        return PeerSet.of(division.getRaftConf());
    }

    /** Opens a cursor on the state that this node has applied. The caller closes it. */
    public StateCursor openCursor() throws IOException {
        return state.read(live -> live.kernel().openCursor())
                .orElseThrow(() -> new IOException("this node is installing a snapshot; use another node"));
    }

    public StoreStatistics storeStatistics() {
        return state.read(live -> live.store().statistics()).orElse(StoreStatistics.NONE);
    }

    /**
     * Returns the kernel; null while a snapshot is being installed. Any thread may call the methods of the kernel that
     * return statistics.
     */
    public @Nullable Kernel kernel() {
        return state.kernel();
    }

    /** Answers a query from the state that this node has applied. Returns null while a snapshot is being installed. */
    public @Nullable SnapshotAnswer answerStale(Query query, Caller caller) {
        return state.read(live -> live.kernel().answerStale(query, caller)).orElse(null);
    }

    public StateHashService hashes() {
        return state.hashes();
    }

    /** Updates the staleness of this node's state. Housekeeping calls this method periodically. */
    public void updateStaleness() {
        StalenessTracker.LeaderReport report = lastReport();
        staleness.update(report, info().getLastAppliedIndex());
    }

    /**
     * Returns an upper bound on the staleness of this node's state in nanoseconds. Returns empty if the node has not
     * caught up since it started.
     */
    public OptionalLong stalenessNanos() {
        updateStaleness();
        return staleness.stalenessNanos();
    }

    /** Returns whether this node had caught up with a leader at some time since it started. It does not block. */
    public boolean hasCaughtUp() {
        return staleness.stalenessNanos().isPresent();
    }

    /**
     * Returns the last report of the commit index by a leader. Returns null if this node has none, or if the report
     * does not cover all earlier entries: a leader's commit index covers the entries of earlier terms only after it has
     * committed one of its own term.
     */
    private StalenessTracker.@Nullable LeaderReport lastReport() {
        DivisionInfo info = info();
        long now = System.nanoTime();
        long term = info.getCurrentTerm();
        if (!isMember() || state.getLastAppliedTermIndex().getTerm() != term) {
            return null;
        }
        if (!info.isLeaderReady()) {
            return reports.ofLeader(term);
        }
        // The leader confirms entries only after it has applied them, so its state is current until another leader
        // replaces it.
        List<RaftPeerId> others = peers().stream()
                .map(RaftPeer::getId)
                .filter(peer -> !peer.equals(id()))
                .toList();
        OptionalLong at = reports.majorityAt(term, others, now);
        return at.isPresent() ? new StalenessTracker.LeaderReport(term, at.getAsLong(), 0, at.getAsLong()) : null;
    }

    public SinceSnapshot sinceSnapshot() {
        return state.sinceSnapshot();
    }

    /** Returns the number of entries since the last snapshot that Ratis has received. */
    public long entriesSinceSnapshot() {
        return info().getLastAppliedIndex() - snapshotIndex();
    }

    /** Returns the index of the latest snapshot; 0 if there is none. */
    public long snapshotIndex() {
        FileListSnapshotInfo latest = state.getLatestSnapshot();
        return latest == null ? 0 : latest.getIndex();
    }

    /** Returns whether a follower that was sent a snapshot still needs the log after it. */
    public boolean isLogNeeded() {
        return state.followers().needLog();
    }

    /** Updates the state of the followers. Housekeeping calls this method periodically. */
    public void watchFollowers() {
        state.followers().tick(division.getRaftLog().getNextIndex() - 1);
        progress.tick();
    }

    /** Deletes the folders of failed snapshot installations. Housekeeping calls it periodically. */
    public void deleteAbandonedInstalls() {
        try {
            SnapshotInstallRecovery.deleteAbandoned(group.path());
        } catch (IOException e) { // Ratis renames the folder in use when it is complete
            LOG.info("abandoned snapshot installations not deleted; will retry cause={}", e.toString());
        }
    }

    public long logBytes() {
        return FileTrees.bytes(group.log());
    }

    /** Returns whether Ratis runs. A Ratis server that has closed itself does not restart. */
    public boolean isAlive() {
        return division.getInfo().isAlive();
    }

    RaftServer server() {
        return server;
    }

    RaftGroupId groupId() {
        return group.id();
    }

    ClientId clientId() {
        return clientId;
    }

    long nextCall() {
        return calls.incrementAndGet();
    }

    @Override
    public void close() throws IOException {
        snapshots.close();
        mark.close();
        server.getServerRpc().close(); // Ratis closes it last, and logs an error for each request until then
        if (server.getLifeCycleState() == LifeCycle.State.RUNNING) { // otherwise the log may not be open
            CacheEviction.stop(division);
        }
        server.close();
    }
}
