// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.server.metrics.DiskWaits;
import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.statemachine.store.Position;
import io.holdfast.statemachine.store.StoreException;
import java.io.IOException;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Writes the state into snapshots, and announces them to Ratis. {@link SnapshotWriter} orders these steps. */
final class StateSnapshots {
    /** Index that means that there is no snapshot. Ratis ignores exceptions here. */
    static final long NO_SNAPSHOT = -1;

    private static final Logger LOG = LoggerFactory.getLogger(StateSnapshots.class);

    final SnapshotFolder folder = new SnapshotFolder();
    final SinceSnapshot since = new SinceSnapshot();

    private final LiveState state;
    private final FatalErrorHandler fatalErrors;
    private final ApplyMetrics metrics;

    private volatile long pauseNanos;
    private volatile String failure = "";

    StateSnapshots(LiveState state, RaftObservers observers) {
        this.state = state;
        this.fatalErrors = observers.fatalErrors();
        this.metrics = observers.metrics();
    }

    /** Returns the reason why the last attempt to take a snapshot failed; empty if it succeeded. */
    String failure() {
        return failure;
    }

    /** Returns for how many nanoseconds the last snapshot prevented entries from being applied. */
    long pauseNanos() {
        return pauseNanos;
    }

    /**
     * Writes a snapshot of the state at some time during this call. Further entries are applied meanwhile. The next
     * {@link #announce()} reports it to Ratis. Any thread may call this method; calls run one after the other.
     *
     * @param isLocal whether the snapshot only serves a restart, so that the caller does not report it
     * @return the last entry in the snapshot; -1 if there is no snapshot, for the reason in {@link #failure()}
     */
    long write(boolean isLocal) {
        synchronized (folder) {
            state.storeLock.readLock().lock();
            WaitTracker.Wait wait = metrics.waits().of(DiskWaits.Part.SNAPSHOT).begin();
            try {
                LiveState.Live now = state.usable();
                if (now == null || now.kernel().appliedIndex() == 0) {
                    return NO_SNAPSHOT;
                }
                return checkpoint(now, isLocal);
            } catch (StoreException | IOException e) {
                // The node continues. A checkpoint only reads the store, so the state is unchanged. The log after the
                // last snapshot is kept, so a restart finds all entries. The usual cause is a full disk, which may have
                // space again later. DiskGuard stops the node before the log fills the disk. If the store is damaged or
                // read-only, the next entry fails, and that stops the node.
                failure = String.valueOf(e.getMessage());
                metrics.snapshots().failed();
                LOG.error("snapshot failed; keeping the log, will retry", e);
                return NO_SNAPSHOT;
            } catch (RuntimeException e) {
                fatalErrors.stop("taking a snapshot failed", e); // a bug: the state may be damaged
                throw e;
            } finally {
                wait.end();
                state.storeLock.readLock().unlock();
            }
        }
    }

    private long checkpoint(LiveState.Live now, boolean isLocal) throws IOException {
        long began = System.nanoTime();
        Runnable completed = since.begin(isLocal);
        TermIndex at = folder.take(target -> {
            now.store().checkpoint(target);
            Position position = Position.of(now.store(), target);
            return TermIndex.valueOf(position.term(), position.index());
        });
        completed.run();
        failure = "";
        metrics.snapshots().taken(System.nanoTime() - began);
        LOG.atLevel(isLocal ? Level.DEBUG : Level.INFO)
                .log("snapshot taken entry={} millis={}", at, (System.nanoTime() - began) / 1_000_000);
        return at.getIndex();
    }

    /**
     * Makes the last written snapshot the latest one, and returns its index. Entries wait meanwhile, so this method
     * writes a snapshot only if there is none.
     */
    long announce() {
        long began = System.nanoTime();
        if (!folder.announce()) {
            write(false);
            folder.announce();
        }
        pauseNanos = System.nanoTime() - began;
        FileListSnapshotInfo latest = folder.getLatestSnapshot();
        return latest == null ? NO_SNAPSHOT : latest.getIndex();
    }
}
