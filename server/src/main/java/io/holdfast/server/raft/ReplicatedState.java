// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.server.metrics.DiskWaits;
import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.LogEntryParser;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.store.BufferedStore;
import io.holdfast.statemachine.store.Position;
import io.holdfast.statemachine.store.RocksStore;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * State machine of Ratis: passes committed entries to the kernel. Each start creates the live store again from the
 * latest snapshot, and applies the later entries of the log again. So the content of the live store after a crash does
 * not matter.
 */
final class ReplicatedState extends BaseStateMachine {
    // This file is long because Ratis calls one class for everything, and applying, loading and taking snapshots all
    // share the lock of the store.
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedState.class);
    /** Time after which an entry is logged as slow. No other entry is applied meanwhile, and keep-alives wait. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** Index that means that there is no snapshot. Ratis ignores exceptions here. */
    private static final long NO_SNAPSHOT = -1;

    private final Path liveFolder;
    private final FatalErrorHandler fatalErrors;
    private final ApplyMetrics metrics;
    private final Function<Path, Store> open;
    private final StateHashService hashes;
    private final SnapshotFolder snapshots = new SnapshotFolder();
    private final FollowerTracker followers = new FollowerTracker(System::nanoTime);
    private final SinceSnapshot sinceSnapshot = new SinceSnapshot();
    /** Lock for the store: opening and closing it needs the write lock, using it needs the read lock. */
    private final ReentrantReadWriteLock storeLock = new ReentrantReadWriteLock();

    /** Lock of the thread that uses the rows of the kernel: to apply an entry, or to answer a confirmed batch. */
    private final Object rowsLock = new Object();

    private volatile LeadershipListener listener;
    private volatile @Nullable Live live;
    /** True if an entry could not be applied. The state must then neither change nor become a snapshot. */
    private volatile boolean broken;

    private volatile long snapshotPauseNanos;
    /** Reason why the last attempt to take a snapshot failed; empty if it succeeded. */
    private volatile String snapshotFailure = "";

    record Live(Store store, Kernel kernel) {}

    /** @param stateHashes maximum number of hashes of the state that are computed at the same time */
    ReplicatedState(
            Path liveFolder,
            FatalErrorHandler fatalErrors,
            LeadershipListener listener,
            ApplyMetrics metrics,
            int stateHashes) {
        this(
                liveFolder,
                fatalErrors,
                listener,
                metrics,
                stateHashes,
                folder -> new BufferedStore(new WatchedStore(
                        RocksStore.open(folder), metrics.waits().of(DiskWaits.Part.STORE))));
    }

    /** @param open opens the store of a folder */
    ReplicatedState(
            Path liveFolder,
            FatalErrorHandler fatalErrors,
            LeadershipListener listener,
            ApplyMetrics metrics,
            int stateHashes,
            Function<Path, Store> open) {
        this.metrics = metrics;
        this.open = open;
        this.liveFolder = liveFolder;
        this.fatalErrors = fatalErrors;
        this.listener = listener;
        this.hashes = new StateHashService(storeLock.readLock(), stateHashes);
    }

    StateHashService hashes() {
        return hashes;
    }

    FollowerTracker followers() {
        return followers;
    }

    SinceSnapshot sinceSnapshot() {
        return sinceSnapshot;
    }

    @Nullable
    Kernel kernel() {
        Live now = live;
        return now == null ? null : now.kernel();
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        getLifeCycle().startAndTransition(() -> {
            Seed.plant(liveFolder.resolveSibling(Seed.FOLDER), storage);
            snapshots.init(storage);
            load();
        });
    }

    /** Closes the state. Ratis calls this method after the last chunk of a snapshot, before it replaces any file. */
    @Override
    public void pause() {
        try {
            snapshots.syncReceived();
        } catch (IOException e) { // the node keeps its state, and the leader tries again
            throw new UncheckedIOException("the received snapshot is not installed: " + e.getMessage(), e);
        }
        storeLock.writeLock().lock();
        try {
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            unload();
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        } finally {
            storeLock.writeLock().unlock();
        }
    }

    @Override
    public void reinitialize() throws IOException {
        LOG.info("loading snapshot from the leader");
        getLifeCycle().startAndTransition(() -> {
            snapshots.refresh();
            snapshots.syncInstalled();
            load();
        });
    }

    private void load() throws IOException {
        storeLock.writeLock().lock();
        try {
            unload();
            FileTrees.delete(liveFolder);
            FileTrees.createPrivate(liveFolder);
            FileListSnapshotInfo snapshot = snapshots.getLatestSnapshot();
            Path folder = snapshots.latestFolder();
            if (snapshot != null && folder != null) {
                FileTrees.linkStore(folder, liveFolder);
            }
            Store store = open.apply(liveFolder);
            live = new Live(store, new Kernel(store));
            setLastAppliedTermIndex(snapshot == null ? TermIndex.INITIAL_VALUE : snapshot.getTermIndex());
            sinceSnapshot.clear();
        } finally {
            storeLock.writeLock().unlock();
        }
    }

    private void unload() {
        Live old = live;
        live = null;
        if (old != null) {
            hashes.failAll();
            old.kernel().close();
            old.store().close();
        }
    }

    @Override
    public void close() {
        storeLock.writeLock().lock();
        try {
            unload();
        } finally {
            storeLock.writeLock().unlock();
        }
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
        return TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setStateMachineContext(request.getMessage())
                .build();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        storeLock.readLock().lock();
        try {
            Live now = live;
            if (now == null || broken) {
                return CompletableFuture.failedFuture(new IllegalStateException(
                        broken
                                ? "an earlier entry could not be applied"
                                : "a snapshot is being installed; it holds this entry"));
            }
            synchronized (rowsLock) {
                apply(now, transaction);
            }
            return CompletableFuture.completedFuture(Message.EMPTY);
        } catch (IOException | RuntimeException | Error e) {
            // If this replica continued, its state would differ from that of the others.
            broken = true;
            fatalErrors.stop("applying the log failed", e);
            return CompletableFuture.failedFuture(e);
        } finally {
            storeLock.readLock().unlock();
        }
    }

    private void apply(Live now, TransactionContext transaction) throws IOException {
        RaftProtos.LogEntryProto entry = transaction.getLogEntry();
        var data = entry.getStateMachineLogEntry().getLogData();
        LogBatch batch = transaction.getStateMachineContext() instanceof LogBatch own ? own : null;
        if (entry.getIndex() > now.kernel().appliedIndex()) {
            LogEntry content =
                    batch != null ? batch.entry() : LogEntryParser.parse(entry.getIndex(), data.toByteArray());
            ApplyListener applyListener = batch != null ? batch.listener() : ApplyListener.NONE;
            long began = System.nanoTime();
            ApplyResult applied = now.kernel().apply(entry.getIndex(), entry.getTerm(), content, applyListener);
            if (applied.marks() > 0) {
                hashes.begin(entry.getIndex(), now.store().snapshot());
            }
            if (batch != null) {
                batch.listener().applied(applied);
            }
            long nanos = System.nanoTime() - began;
            sinceSnapshot.applied(data.size(), nanos);
            metrics.applied(nanos);
            metrics.backlog(applied.backlog());
            if (nanos > SLOW_NANOS) {
                LOG.warn(
                        "slow entry index={} millis={} bytes={} left={} items={}",
                        entry.getIndex(),
                        nanos / 1_000_000,
                        data.size(),
                        applied.backlog(),
                        EntryText.of(content));
            }
        }
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    }

    /** Lets the listener of a batch without items read the state of the kernel. */
    private void answer(Kernel kernel, LogBatch batch) {
        storeLock.readLock().lock();
        try {
            synchronized (rowsLock) {
                if (kernel != kernel() || broken) {
                    throw new IllegalStateException("the state was closed before the queries were answered");
                }
                long now = Math.max(kernel.logTime(), batch.entry().getTimeNanos());
                batch.listener().onCommitted();
                batch.listener().onPosition(0, new ReadContext(kernel.view(), now, kernel.revision()));
                batch.listener().confirmed();
            }
        } catch (StoreException | Error e) {
            fatalErrors.stop("reading the state failed", e);
            throw e;
        } finally {
            storeLock.readLock().unlock();
        }
    }

    /** Returns the reason why the last attempt to take a snapshot failed; empty if it succeeded. */
    String snapshotFailure() {
        return snapshotFailure;
    }

    /** Returns for how many nanoseconds the last snapshot prevented entries from being applied. */
    long snapshotPauseNanos() {
        return snapshotPauseNanos;
    }

    /**
     * Writes a snapshot of the state at some time during this call. Further entries are applied meanwhile. The next
     * {@link #takeSnapshot()} reports it to Ratis. Any thread may call this method; calls run one after the other.
     *
     * @param isLocal whether the snapshot only serves a restart, so that the caller does not report it
     * @return the last entry in the snapshot; -1 if there is no snapshot, for the reason in {@link #snapshotFailure()}
     */
    long writeSnapshot(boolean isLocal) {
        synchronized (snapshots) {
            storeLock.readLock().lock();
            WaitTracker.Wait wait = metrics.waits().of(DiskWaits.Part.SNAPSHOT).begin();
            try {
                Live now = live;
                if (now == null || broken || now.kernel().appliedIndex() == 0) {
                    return NO_SNAPSHOT;
                }
                return write(now, isLocal);
            } catch (StoreException | IOException e) {
                // The node continues. A checkpoint only reads the store, so the state is unchanged. The log after the
                // last snapshot is kept, so a restart finds all entries. The usual cause is a full disk, which may have
                // space again later. DiskGuard stops the node before the log fills the disk. If the store is damaged or
                // read-only, the next entry fails, and that stops the node.
                snapshotFailure = String.valueOf(e.getMessage());
                metrics.snapshots().failed();
                LOG.error("snapshot failed; keeping the log, will retry", e);
                return NO_SNAPSHOT;
            } catch (RuntimeException e) {
                fatalErrors.stop("taking a snapshot failed", e); // a bug: the state may be damaged
                throw e;
            } finally {
                wait.end();
                storeLock.readLock().unlock();
            }
        }
    }

    private long write(Live now, boolean isLocal) throws IOException {
        long began = System.nanoTime();
        Runnable completed = sinceSnapshot.begin(isLocal);
        TermIndex at = snapshots.take(folder -> {
            now.store().checkpoint(folder);
            Position position = Position.of(now.store(), folder);
            return TermIndex.valueOf(position.term(), position.index());
        });
        completed.run();
        snapshotFailure = "";
        metrics.snapshots().taken(System.nanoTime() - began);
        LOG.atLevel(isLocal ? Level.DEBUG : Level.INFO)
                .log("snapshot taken entry={} millis={}", at, (System.nanoTime() - began) / 1_000_000);
        return at.getIndex();
    }

    /** Announces a snapshot, but returns no index, so that Ratis purges nothing. {@link SnapshotWriter} does that. */
    @Override
    public long takeSnapshot() {
        announceSnapshot();
        return NO_SNAPSHOT;
    }

    /**
     * Makes the last written snapshot the latest one, and returns its index. Entries wait meanwhile, so this method
     * writes a snapshot only if there is none.
     */
    long announceSnapshot() {
        long began = System.nanoTime();
        if (!snapshots.announce()) {
            writeSnapshot(false);
            snapshots.announce();
        }
        snapshotPauseNanos = System.nanoTime() - began;
        FileListSnapshotInfo latest = snapshots.getLatestSnapshot();
        return latest == null ? NO_SNAPSHOT : latest.getIndex();
    }

    /** Drops removed rows from the files of the store. Ends early if a thread waits to close the store. */
    void compact(LongSupplier room) {
        storeLock.readLock().lock();
        try {
            Live now = live;
            if (now != null && !broken) {
                now.store().compact(() -> storeLock.hasQueuedThreads() ? 0 : room.getAsLong());
            }
        } catch (StoreException e) { // if the store is damaged, the next entry fails, and that stops the node
            LOG.warn("store not compacted; will retry", e);
        } finally {
            storeLock.readLock().unlock();
        }
    }

    /** Reads the state while it stays open. Returns empty while a snapshot is being installed. Safe for any thread. */
    <T> Optional<T> read(Function<Live, T> reader) {
        storeLock.readLock().lock();
        try {
            return Optional.ofNullable(live).map(reader);
        } finally {
            storeLock.readLock().unlock();
        }
    }

    @Override
    public SnapshotFolder getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public @Nullable FileListSnapshotInfo getLatestSnapshot() {
        return snapshots.getLatestSnapshot();
    }

    private RaftServer.Division division() {
        try {
            return getServer().join().getDivision(getGroupId());
        } catch (IOException e) {
            throw new UncheckedIOException("this server no longer has the Raft group " + getGroupId(), e);
        }
    }

    private long currentTerm() {
        return division().getInfo().getCurrentTerm();
    }

    @Override
    public void notifyLeaderReady() {
        Kernel kernel = kernel();
        if (kernel != null) {
            long term = currentTerm();
            RatisLog log = new RatisLog(division(), term, batch -> answer(kernel, batch));
            synchronized (rowsLock) {
                listener.leadershipGained(term, kernel, log);
            }
        }
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        listener.leadershipLost(currentTerm());
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        LOG.info("leader changed leader={}", leader);
        if (!member.getPeerId().equals(leader)) {
            listener.leadershipLost(currentTerm());
        }
    }

    @Override
    public void notifyFollowerSlowness(RaftProtos.RoleInfoProto leader, RaftPeer follower) {
        followers.notResponding(follower.getId().toString());
    }

    @Override
    public void notifyLogFailed(Throwable cause, RaftProtos.@Nullable LogEntryProto entry) {
        fatalErrors.stop("the Raft log failed", cause);
    }
}
