// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.LogEntryParser;
import io.holdfast.statemachine.log.LogEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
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

/**
 * State machine of Ratis: passes committed entries to the kernel. Each start creates the live store again from the
 * latest snapshot, and applies the later entries of the log again. So the content of the live store after a crash does
 * not matter.
 */
final class ReplicatedState extends BaseStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedState.class);
    /** Time after which an entry is logged as slow. No other entry is applied meanwhile, and keep-alives wait. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    final LiveState live;
    final StateSnapshots snapshots;
    private final LeaderEvents events;
    private final FatalErrorHandler fatalErrors;
    private final StateListener listener;
    private final ApplyMetrics metrics;
    private volatile Runnable afterProgress = () -> {};

    ReplicatedState(LiveState live, RaftObservers observers) {
        this.live = live;
        this.snapshots = new StateSnapshots(live, observers);
        this.events = new LeaderEvents(live, this::division, observers);
        this.fatalErrors = observers.fatalErrors();
        this.listener = observers.state();
        this.metrics = observers.metrics();
    }

    /** Sets the action that runs after each change of the last applied entry. It must not block. */
    void afterProgress(Runnable action) {
        afterProgress = action;
    }

    /** Also receives the entries that Ratis applies itself, such as configurations. */
    @Override
    protected boolean updateLastAppliedTermIndex(TermIndex applied) {
        boolean isChanged = super.updateLastAppliedTermIndex(applied);
        afterProgress.run();
        return isChanged;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        getLifeCycle().startAndTransition(() -> {
            Seed.plant(live.folder.resolveSibling(Seed.FOLDER), storage);
            snapshots.folder.init(storage);
            load();
        });
    }

    /** Closes the state. Ratis calls this method after the last chunk of a snapshot, before it replaces any file. */
    @Override
    public void pause() {
        try {
            snapshots.folder.syncReceived();
        } catch (IOException e) { // the node keeps its state, and the leader tries again
            throw new UncheckedIOException("the received snapshot is not installed: " + e.getMessage(), e);
        }
        live.storeLock.writeLock().lock();
        try {
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            live.unload();
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        } finally {
            live.storeLock.writeLock().unlock();
        }
    }

    @Override
    public void reinitialize() throws IOException {
        LOG.info("loading snapshot from the leader");
        getLifeCycle().startAndTransition(() -> {
            snapshots.folder.refresh();
            snapshots.folder.syncInstalled();
            load();
        });
    }

    private void load() throws IOException {
        live.storeLock.writeLock().lock();
        try {
            setLastAppliedTermIndex(live.load(snapshots.folder));
            afterProgress.run();
            snapshots.since.clear();
            listener.loaded(Objects.requireNonNull(live.kernel()).history());
        } finally {
            live.storeLock.writeLock().unlock();
        }
    }

    @Override
    public void close() {
        live.storeLock.writeLock().lock();
        try {
            live.unload();
        } finally {
            live.storeLock.writeLock().unlock();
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
        live.storeLock.readLock().lock();
        try {
            LiveState.Live now = live.usable();
            if (now == null) {
                return CompletableFuture.failedFuture(new IllegalStateException(
                        live.isBroken()
                                ? "an earlier entry could not be applied"
                                : "a snapshot is being installed; it holds this entry"));
            }
            synchronized (live.rowsLock) {
                apply(now, transaction);
            }
            return CompletableFuture.completedFuture(Message.EMPTY);
        } catch (IOException | RuntimeException | Error e) {
            // If this replica continued, its state would differ from that of the others.
            live.markBroken();
            fatalErrors.stop("applying the log failed", e);
            return CompletableFuture.failedFuture(e);
        } finally {
            live.storeLock.readLock().unlock();
        }
    }

    private void apply(LiveState.Live now, TransactionContext transaction) throws IOException {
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
                live.hashes().begin(entry.getIndex(), now.store().snapshot());
            }
            listener.applied(now.kernel().history(), applied.batches());
            if (batch != null) {
                batch.listener().applied(applied);
            }
            long nanos = System.nanoTime() - began;
            snapshots.since.applied(data.size(), nanos);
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

    /** Announces a snapshot, but returns no index, so that Ratis purges nothing. {@link SnapshotWriter} does that. */
    @Override
    public long takeSnapshot() {
        snapshots.announce();
        return StateSnapshots.NO_SNAPSHOT;
    }

    @Override
    public SnapshotFolder getStateMachineStorage() {
        return snapshots.folder;
    }

    @Override
    public @Nullable FileListSnapshotInfo getLatestSnapshot() {
        return snapshots.folder.getLatestSnapshot();
    }

    private RaftServer.Division division() {
        try {
            return getServer().join().getDivision(getGroupId());
        } catch (IOException e) {
            throw new UncheckedIOException("this server no longer has the Raft group " + getGroupId(), e);
        }
    }

    @Override
    public LeaderEvents leaderEvent() {
        return events;
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        events.leaderChanged(member, leader);
    }

    @Override
    public void notifyLogFailed(Throwable cause, RaftProtos.@Nullable LogEntryProto entry) {
        fatalErrors.stop("the Raft log failed", cause);
    }
}
