// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.server.config.NodeConfig;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a snapshot when enough bytes or entries were applied since the last one, or after some time. A restart applies
 * all entries after the last snapshot again.
 *
 * <p>Ratis purges the log before each snapshot. A follower that is catching up from an older snapshot would then lose
 * the entries that it needs next. It would have to receive another snapshot and, under a steady load, would never catch
 * up. So snapshots are postponed meanwhile, unless the log becomes too large.
 *
 * <p>Between these snapshots, a busy node writes local ones. They only shorten its restart, and purge no log.
 *
 * <p>A low disk stops the writes that would cause snapshots and compactions. So the node then frees the space of
 * deleted data periodically.
 */
final class SnapshotSchedule {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotSchedule.class);
    private static final long POSTPONED_LOG_BYTES = 1L << 30;
    /** Time after a failed snapshot before the next attempt. Each attempt writes to a disk that may be full. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Minimum time from a snapshot until a local one. Each syncs several files. */
    private static final long LOCAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** Longest time between two attempts to free space. */
    private static final long RECLAIM_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * Share of the room that the last attempt has left. Below it, the next one begins at once, because the node accepts
     * each removal of a large value, and stores its result until the client has received it.
     */
    private static final double URGENT_SHARE = 0.75;

    /** Time after a low disk during which these attempts continue. The rows of a deleted object go gradually. */
    private static final long AFTER_LOW_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final NodeConfig.Snapshots config;
    private final Subject subject;
    private final AtomicBoolean running = new AtomicBoolean();
    private final LongSupplier nanos;
    private volatile boolean failed;
    private long lastAt;
    private long attemptAt;
    private long lowAt;
    private long reclaimAt;
    private volatile long reclaimedRoom;

    /**
     * False until the first ordinary snapshot. A restart from a local one resets the counts, and must not postpone the
     * purge for ever.
     */
    private volatile boolean hasPurged;

    /** State and log of which the schedule takes snapshots. */
    interface Subject {
        long bytesSinceSnapshot();

        long entriesSinceSnapshot();

        /** Returns whether a follower that is catching up needs the entries that are in the log now. */
        boolean isLogNeeded();

        long logBytes();

        CompletableFuture<Long> takeSnapshot();

        /** Returns the nanoseconds spent on applying entries since the last snapshot, including local ones. */
        long applyNanosSinceSnapshot();

        CompletableFuture<Long> takeLocalSnapshot();

        boolean isDiskLow();

        /** Returns the bytes that may be written before this node stops. */
        long roomBytes();

        /** Frees the space of deleted data, and takes a snapshot that replaces all others. */
        CompletableFuture<Long> reclaimSpace();
    }

    /** @param nanos the monotonic clock */
    SnapshotSchedule(NodeConfig.Snapshots config, Subject subject, LongSupplier nanos) {
        this.config = config;
        this.subject = subject;
        this.nanos = nanos;
        this.lastAt = nanos.getAsLong();
        this.attemptAt = lastAt;
        this.reclaimAt = lastAt;
        this.lowAt = lastAt - AFTER_LOW_NANOS;
    }

    void tick() {
        long now = nanos.getAsLong();
        if (subject.isDiskLow()) {
            lowAt = now;
        }
        if (running.get() || (failed && now - attemptAt < RETRY_NANOS)) {
            return;
        }
        boolean byWork = now - attemptAt >= LOCAL_NANOS
                && subject.applyNanosSinceSnapshot() >= config.applyTime().toNanos();
        boolean postponed = subject.isLogNeeded() && subject.logBytes() < POSTPONED_LOG_BYTES;
        if (now - lowAt < AFTER_LOW_NANOS && isReclaimDue(now) && !subject.isLogNeeded()) {
            reclaimAt = now;
            lastAt = now;
            begin(() -> subject.reclaimSpace().thenRun(() -> reclaimedRoom = subject.roomBytes()), now);
        } else if ((isDue(now) || (byWork && !hasPurged)) && !postponed) {
            lastAt = now;
            begin(() -> subject.takeSnapshot().thenRun(() -> hasPurged = true), now);
        } else if (byWork) {
            begin(subject::takeLocalSnapshot, now);
        }
    }

    private boolean isReclaimDue(long now) {
        return now - reclaimAt >= RECLAIM_NANOS || subject.roomBytes() < URGENT_SHARE * reclaimedRoom;
    }

    private boolean isDue(long now) {
        long bytes = subject.bytesSinceSnapshot();
        boolean bySize = bytes >= config.logBytes() || subject.entriesSinceSnapshot() >= config.logEntries();
        boolean byTime = bytes > 0 && now - lastAt > config.interval().toNanos();
        return bySize || byTime;
    }

    private void begin(Supplier<CompletableFuture<?>> snapshot, long now) {
        running.set(true);
        attemptAt = now;
        var _ = snapshot.get().whenComplete((result, failure) -> {
            failed = failure != null;
            running.set(false);
            if (failure != null) {
                LOG.warn("snapshot failed; will retry cause={}", failure.toString());
            }
        });
    }
}
