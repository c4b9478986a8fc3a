// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.protocol.v1.Query;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.SnapshotAnswer;
import io.holdfast.statemachine.StateCursor;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreException;
import io.holdfast.statemachine.store.StoreStatistics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Store and kernel of this node, with their locks. They are closed while a snapshot is being installed. Safe for any
 * thread.
 */
public final class LiveState {
    private static final Logger LOG = LoggerFactory.getLogger(LiveState.class);

    /** Lock for the store: opening and closing it needs the write lock, using it needs the read lock. */
    final ReentrantReadWriteLock storeLock = new ReentrantReadWriteLock();

    /** Lock of the thread that uses the rows of the kernel: to apply an entry, or to answer a confirmed batch. */
    final Object rowsLock = new Object();

    final Path folder;
    private final Function<Path, Store> open;
    private final StateHashService hashes;

    private volatile @Nullable Live live;
    /** True if an entry could not be applied. The state must then neither change nor become a snapshot. */
    private volatile boolean broken;

    record Live(Store store, Kernel kernel) {}

    /**
     * @param open opens the store of a folder
     * @param stateHashes maximum number of hashes of the state that are computed at the same time
     */
    LiveState(Path folder, Function<Path, Store> open, int stateHashes) {
        this.folder = folder;
        this.open = open;
        this.hashes = new StateHashService(storeLock.readLock(), stateHashes);
    }

    /** Creates the store again from the latest snapshot, and returns its last entry. The caller has the write lock. */
    TermIndex load(SnapshotFolder snapshots) throws IOException {
        unload();
        FileTrees.delete(folder);
        FileTrees.createPrivate(folder);
        FileListSnapshotInfo snapshot = snapshots.getLatestSnapshot();
        Path source = snapshots.latestFolder();
        if (snapshot != null && source != null) {
            FileTrees.linkStore(source, folder);
        }
        Store store = open.apply(folder);
        live = new Live(store, new Kernel(store));
        return snapshot == null ? TermIndex.INITIAL_VALUE : snapshot.getTermIndex();
    }

    /** Closes the store. The caller has the write lock. */
    void unload() {
        Live old = live;
        live = null;
        if (old != null) {
            hashes.failAll();
            old.kernel().close();
            old.store().close();
        }
    }

    /** Returns the state; null if it is closed or broken. The caller has the read lock. */
    @Nullable
    Live usable() {
        Live now = live;
        return broken ? null : now;
    }

    void markBroken() {
        broken = true;
    }

    boolean isBroken() {
        return broken;
    }

    /** Opens a cursor on the state that this node has applied. The caller closes it. */
    public StateCursor openCursor() throws IOException {
        return read(now -> now.kernel().openCursor())
                .orElseThrow(() -> new IOException("this node is installing a snapshot; use another node"));
    }

    public StoreStatistics storeStatistics() {
        return read(now -> now.store().statistics()).orElse(StoreStatistics.NONE);
    }

    /**
     * Returns the kernel; null while a snapshot is being installed. Any thread may call the methods of the kernel that
     * return statistics.
     */
    public @Nullable Kernel kernel() {
        Live now = live;
        return now == null ? null : now.kernel();
    }

    /** Answers a query from the state that this node has applied. Returns null while a snapshot is being installed. */
    public @Nullable SnapshotAnswer answerStale(Query query, Caller caller) {
        return read(now -> now.kernel().answerStale(query, caller)).orElse(null);
    }

    public StateHashService hashes() {
        return hashes;
    }

    /** Drops removed rows from the files of the store. Ends early if a thread waits to close the store. */
    void compact(LongSupplier room) {
        storeLock.readLock().lock();
        try {
            Live now = usable();
            if (now != null) {
                now.store().compact(() -> storeLock.hasQueuedThreads() ? 0 : room.getAsLong());
            }
        } catch (StoreException e) { // if the store is damaged, the next entry fails, and that stops the node
            LOG.warn("store not compacted; will retry", e);
        } finally {
            storeLock.readLock().unlock();
        }
    }

    /** Calls {@link Store#allowCompactions}, unless the store is being replaced. A new store allows them. */
    public void allowCompactions(boolean isAllowed) {
        if (storeLock.readLock().tryLock()) { // overtakes a thread that waits for the end of a compaction
            try {
                Live now = live;
                if (now != null) {
                    now.store().allowCompactions(isAllowed);
                }
            } finally {
                storeLock.readLock().unlock();
            }
        }
    }

    /** Reads the state while it stays open. Returns empty if it is closed or broken. */
    private <T> Optional<T> read(Function<Live, T> reader) {
        storeLock.readLock().lock();
        try {
            return Optional.ofNullable(usable()).map(reader);
        } finally {
            storeLock.readLock().unlock();
        }
    }
}
