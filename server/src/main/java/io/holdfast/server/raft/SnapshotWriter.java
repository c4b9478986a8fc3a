// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.threads.NodeThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.JavaUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the snapshots of a node on a thread of its own, and deletes the log and the snapshots that they replace. */
public final class SnapshotWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotWriter.class);
    private static final long TIMEOUT_MILLIS = 60_000;

    /** Runs a task when the purge has probably ended. A log that closes meanwhile does not report the end. */
    private static final Executor AFTER_PURGE = NodeThreads.delayed(Duration.ofSeconds(1));

    private final RaftServer.Division division;
    private final GroupFolder group;
    private final ReplicatedState state;
    private final MemberProgress progress;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private final ExecutorService writing;

    SnapshotWriter(RaftServer.Division division, GroupFolder group, ReplicatedState state, MemberProgress progress) {
        this.division = division;
        this.group = group;
        this.state = state;
        this.progress = progress;
        this.writing = NodeThreads.single("snapshots-" + division.getId());
    }

    /**
     * Takes a snapshot, and purges the log before it. The future returns its index. If it fails, the node keeps its log
     * and continues.
     */
    public CompletableFuture<Long> take() {
        return take(false);
    }

    /**
     * Frees the space of removed rows: compacts the store, and replaces all snapshots, which still have the old files.
     *
     * @param room returns the bytes that may be written meanwhile
     */
    public CompletableFuture<Long> reclaim(LongSupplier room) {
        return CompletableFuture.runAsync(() -> state.live.compact(room), writing)
                .thenCompose(compacted -> take(true));
    }

    private CompletableFuture<Long> take(boolean replacesAll) {
        return write(false)
                .thenComposeAsync(index -> announce(), writing)
                .thenApplyAsync(
                        reply -> {
                            RatisLog.requireSuccess(reply);
                            long index = purge();
                            deleteOld(replacesAll);
                            return index;
                        },
                        writing);
    }

    /** Takes a snapshot that only serves a restart. Ratis does not receive it, so the log stays. */
    public CompletableFuture<Long> takeLocal() {
        return write(true);
    }

    private CompletableFuture<Long> write(boolean isLocal) {
        return CompletableFuture.supplyAsync(() -> state.snapshots.write(isLocal), writing)
                .thenCompose(index -> {
                    if (index < 0) {
                        String why = state.snapshots.failure();
                        return CompletableFuture.failedFuture(new IOException(
                                why.isEmpty() ? "this node has no state for a snapshot yet; try again later" : why));
                    }
                    return CompletableFuture.completedFuture(index);
                });
    }

    /** Reports the written snapshot to Ratis. */
    private CompletableFuture<RaftClientReply> announce() {
        try {
            RaftMetadata.copyMembers(group);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        long began = System.nanoTime();
        return repeatEarlyTimeouts(
                this::request, () -> System.nanoTime() - began >= TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MILLIS));
    }

    /**
     * Repeats a request that times out before it is overdue. Ratis does not cancel the timer of a completed request, so
     * each earlier timer can cause one failure. Several may fire before a node that lags answers.
     */
    static <T> CompletableFuture<T> repeatEarlyTimeouts(
            Supplier<CompletableFuture<T>> request, BooleanSupplier isOverdue) {
        return request.get().exceptionallyCompose(failure -> {
            Throwable cause = JavaUtils.unwrapCompletionException(failure);
            return cause instanceof TimeoutIOException && !isOverdue.getAsBoolean()
                    ? repeatEarlyTimeouts(request, isOverdue)
                    : CompletableFuture.failedFuture(cause);
        });
    }

    private CompletableFuture<RaftClientReply> request() {
        return division.getRaftServer()
                .snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                        clientId, division.getId(), group.id(), calls.incrementAndGet(), TIMEOUT_MILLIS, 1));
    }

    /** Begins to purge the log before the latest snapshot, and returns the index of that snapshot. */
    private long purge() {
        FileListSnapshotInfo latest = state.getLatestSnapshot();
        long snapshot = latest == null ? -1 : latest.getIndex();
        RaftLog log = division.getRaftLog();
        long index =
                KeptLog.in(group.log()).purgeIndex(snapshot, log.getNextIndex() - 1, progress.confirmedByResponding());
        RetainedSegments retained = RetainedSegments.in(group.log());
        try {
            var _ = log.purge(index);
        } finally {
            AFTER_PURGE.execute(retained::close);
        }
        return snapshot;
    }

    private void deleteOld(boolean all) {
        try {
            if (all) {
                state.snapshots.folder.deleteEarlier();
            } else {
                state.snapshots.folder.deleteOld();
            }
        } catch (IOException e) {
            LOG.warn("old snapshots not deleted; will retry after the next snapshot", e);
        }
    }

    /** Returns for how many nanoseconds the last snapshot prevented this node from applying entries. */
    public long pauseNanos() {
        return state.snapshots.pauseNanos();
    }

    public SinceSnapshot since() {
        return state.snapshots.since;
    }

    /** Returns the number of entries since the last snapshot that Ratis has received. */
    public long entriesSince() {
        return division.getInfo().getLastAppliedIndex() - latestIndex();
    }

    /** Returns the index of the latest snapshot; 0 if there is none. */
    public long latestIndex() {
        FileListSnapshotInfo latest = state.getLatestSnapshot();
        return latest == null ? 0 : latest.getIndex();
    }

    /** Returns whether a follower that was sent a snapshot still needs the log after it. */
    public boolean isLogNeeded() {
        return state.leaderEvent().followers.needLog();
    }

    /** Deletes the folders of failed snapshot installations. Housekeeping calls it periodically. */
    public void deleteAbandonedInstalls() {
        try {
            state.snapshots.folder.installs.deleteAbandoned(group.path());
        } catch (IOException e) { // Ratis renames the folder in use when it is complete
            LOG.info("abandoned snapshot installations not deleted; will retry cause={}", e.toString());
        }
    }

    public long logBytes() {
        return FileTrees.bytes(group.log());
    }

    @Override
    public void close() {
        writing.shutdown();
    }
}
