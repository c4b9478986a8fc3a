// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.grpc.netty.shaded.io.netty.util.internal.PlatformDependent;
import io.holdfast.protocol.v1.LogEnd;
import io.holdfast.server.config.AdvertisedAddresses;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.server.metrics.DiskWaits;
import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.server.tls.PortTls;
import io.holdfast.server.transport.SocketRpc;
import io.holdfast.statemachine.store.BufferedStore;
import io.holdfast.statemachine.store.EncodedRows;
import io.holdfast.statemachine.store.RocksStore;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** Member of the Raft group. Starts Ratis on this node, and reports the state of the group. */
public final class RaftNode implements AutoCloseable {
    /**
     * Place of this node in its group.
     *
     * @param cluster the group of the node's cluster ({@link ClusterIds#group})
     * @param self the peer id of this node
     * @param peers the members that form the group; empty if this node waits until the leader adds it
     * @param folder the data folder
     */
    public record Member(RaftGroupId cluster, RaftPeerId self, Collection<RaftPeer> peers, Path folder) {}

    private final RaftServer server;
    private final ReplicatedState state;
    private final Staleness staleness;
    private final RaftServer.Division division;
    private final MemberProgress progress;
    private final GroupFolder group;
    private final NodeHooks hooks;
    private final Stalls stalls;
    private final LogMark mark;
    /** A new id for each start: Ratis answers a known pair of client and call from its cache. */
    private final ClientId clientId = ClientId.randomId();

    private final AtomicLong calls = new AtomicLong();
    private final SnapshotWriter snapshots;
    private final LastResult<RaftConfiguration, List<RaftPeer>> peers = new LastResult<>(this::withAddresses);
    private final LastResult<RaftConfiguration, PeerSet> peerSet = new LastResult<>(PeerSet::of);

    private RaftNode(
            RaftServer server, GroupFolder group, ReplicatedState state, NodeHooks hooks, LogMark mark, Stalls stalls)
            throws IOException {
        this.server = server;
        this.state = state;
        this.division = server.getDivision(group.id());
        this.progress = new MemberProgress(division, this::peers);
        this.group = group;
        this.hooks = hooks;
        this.stalls = stalls;
        this.staleness = new Staleness(division, hooks.reports());
        this.mark = mark;
        this.snapshots = new SnapshotWriter(division, group, state, progress);
    }

    /**
     * Starts Raft on this node. Its log must have passed {@link LogCheck}.
     *
     * @param room returns the bytes that may still be written to the data folder
     */
    public static RaftNode start(
            NodeConfig config, Optional<PortTls> tls, Member member, LongSupplier room, RaftObservers observers)
            throws IOException {
        Path folder = member.folder();
        ApplyMetrics metrics = observers.metrics();
        GroupFolder group = GroupFolder.of(member.cluster(), folder);
        FileTrees.createPrivate(group.storage());
        StoreMemory memory = config.limits().memory().store().withinDirect(PlatformDependent.maxDirectMemory());
        EncodedRows encoded = new EncodedRows(memory.encodedBytes());
        var filter = FilteredStore.memory(memory.filterBytes());
        WaitTracker waits = metrics.waits().of(DiskWaits.Part.STORE);
        LiveState live = new LiveState(
                folder.resolve("store"),
                store -> {
                    Store rocks = new WriteBehindStore(
                            RocksStore.open(store, memory, room),
                            memory,
                            "store-" + config.self().name(),
                            waits,
                            cause -> observers.fatalErrors().stop("writing the store failed", cause));
                    return new BufferedStore(new FilteredStore(rocks, waits, filter), memory, encoded);
                },
                config.limits().counts().stateHashes());
        ReplicatedState state = new ReplicatedState(live, observers);
        Stalls stalls = new Stalls(metrics.waits(), config.raft().electionMax());
        NodeHooks hooks = NodeHooks.of(config, tls, folder, group, state, stalls, metrics);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(member.self())
                .setGroup(RaftGroup.valueOf(group.id(), member.peers()))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(hooks.timeout())
                .setParameters(SocketRpc.parameters(hooks))
                .setStateMachine(state)
                .build();
        try {
            hooks.timeout().attach(server.getDivision(group.id()));
            server.start();
            LogMark mark =
                    LogMark.follow(folder, member.self().toString(), state, metrics.waits(), LogMark.PROBE_MILLIS);
            RaftNode node = new RaftNode(server, group, state, hooks, mark, stalls);
            hooks.succession().attach(node);
            return node;
        } catch (IOException | RuntimeException e) {
            server.close();
            state.close(); // Ratis does not close it if the start fails
            throw e;
        }
    }

    public LiveState state() {
        return state.live;
    }

    public SnapshotWriter snapshots() {
        return snapshots;
    }

    public Staleness staleness() {
        return staleness;
    }

    public RoomReports roomReports() {
        return hooks.room();
    }

    /** Returns whether all other voters have just reported to this node that their disks are not low. */
    public boolean followersHaveRoom() {
        return hooks.room().haveRoom(SocketRpc.otherVoters(division));
    }

    /** Returns the state of the group that this node knows. */
    public DivisionInfo info() {
        return division.getInfo();
    }

    /** Returns the current members, as the same list until they change. */
    public List<RaftPeer> peers() {
        return peers.of(division.getRaftConf());
    }

    /** A sole member has the addresses of its configuration. They reach the log when it adds a second member. */
    private List<RaftPeer> withAddresses(RaftConfiguration members) {
        AdvertisedAddresses own = hooks.config().self().advertised();
        return PeerSet.of(members).hasOnly(id())
                ? List.of(PeerIds.peer(id(), own.raft().toString(), own.client().toString()))
                : List.copyOf(members.getCurrentPeers());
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
        stalls.noteApplied(applied, state.live.kernel() != null && committedIndex() > applied);
    }

    /** Stops the heartbeats of a term, so that the others elect a leader. It needs no disk and no lock of Ratis. */
    public void resign(long term) {
        hooks.elections().resign(term);
    }

    /** Stops for good to vote, to lead, to accept entries, and to use the state. Does not block. */
    public void isolate() {
        state.live.markBroken();
        resign(Long.MAX_VALUE);
        try {
            server.getServerRpc().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        return peerSet.of(division.getRaftConf());
    }

    /** Updates the state of the followers. Housekeeping calls this method periodically. */
    public void watchFollowers() {
        state.leaderEvent().followers.tick(division.getRaftLog().getNextIndex() - 1);
        progress.tick();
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
        try {
            mark.close();
        } finally { // a disk that has failed must not keep Ratis running
            server.getServerRpc().close(); // Ratis closes it last, and logs an error for each request until then
            if (server.getLifeCycleState() == LifeCycle.State.RUNNING) { // otherwise the log may not be open
                CacheEviction.stop(division);
            }
            server.close();
            if (state.live.isBroken()) {
                state.close(); // the thread of Ratis that closes it may have failed
            }
        }
    }
}
