// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.server.raft.RaftNode;
import java.util.concurrent.CompletableFuture;

/** Provides the state and the log of this node to the snapshot schedule. */
record RaftState(RaftNode raft, DiskGuard disk) implements SnapshotSchedule.Subject {
    @Override
    public long bytesSinceSnapshot() {
        return raft.sinceSnapshot().bytes();
    }

    @Override
    public long entriesSinceSnapshot() {
        return raft.entriesSinceSnapshot();
    }

    @Override
    public boolean isLogNeeded() {
        return raft.isLogNeeded();
    }

    @Override
    public long logBytes() {
        return raft.logBytes();
    }

    @Override
    public CompletableFuture<Long> takeSnapshot() {
        return raft.takeSnapshot();
    }

    @Override
    public long applyNanosSinceSnapshot() {
        return raft.sinceSnapshot().applyNanos();
    }

    @Override
    public CompletableFuture<Long> takeLocalSnapshot() {
        return raft.takeLocalSnapshot();
    }

    @Override
    public boolean isDiskLow() {
        return disk.isLow();
    }

    @Override
    public CompletableFuture<Long> reclaimSpace() {
        return raft.reclaimSpace(disk::roomBytes);
    }
}
