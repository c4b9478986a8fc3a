// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.server.raft.SnapshotWriter;
import java.util.concurrent.CompletableFuture;

/** Provides the state and the log of this node to the snapshot schedule. */
record RaftState(SnapshotWriter snapshots, DiskGuard disk) implements SnapshotSchedule.Subject {
    @Override
    public long bytesSinceSnapshot() {
        return snapshots.since().bytes();
    }

    @Override
    public long entriesSinceSnapshot() {
        return snapshots.entriesSince();
    }

    @Override
    public boolean isLogNeeded() {
        return snapshots.isLogNeeded();
    }

    @Override
    public long logBytes() {
        return snapshots.logBytes();
    }

    @Override
    public CompletableFuture<Long> takeSnapshot() {
        return snapshots.take();
    }

    @Override
    public long applyNanosSinceSnapshot() {
        return snapshots.since().applyNanos();
    }

    @Override
    public CompletableFuture<Long> takeLocalSnapshot() {
        return snapshots.takeLocal();
    }

    @Override
    public boolean isDiskLow() {
        return disk.isLow();
    }

    @Override
    public long roomBytes() {
        return disk.roomBytes();
    }

    @Override
    public CompletableFuture<Long> reclaimSpace() {
        return snapshots.reclaim(disk::roomBytes);
    }
}
