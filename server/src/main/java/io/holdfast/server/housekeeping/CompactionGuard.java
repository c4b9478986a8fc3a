// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.threads.Ticker;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Aborts the compactions of the store before they reach {@code disk.critical}. Snapshots keep the files that they
 * replace, so a backlog can use all space below {@code disk.low} within seconds. The size of a compaction's input is no
 * measure: after a deletion, it reads much and writes little.
 *
 * <p>One thread calls {@link #tick}.
 */
final class CompactionGuard {
    private static final Logger LOG = LoggerFactory.getLogger(CompactionGuard.class);

    /** Largest room that compactions leave to the log and the memtables. They may always use half of the room. */
    static final long RESERVE_BYTES = 64L << 20;

    /** Time without automatic compactions. The {@link SnapshotSchedule} frees the replaced files meanwhile. */
    static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Upper bound on the speed of a compaction. It has one thread. */
    static final long BYTES_PER_MILLI = 2L << 20;

    private static final long LONGEST_TICK_MILLIS = 2_000;

    private final long maxReserve;
    private final LongSupplier room;
    private final Consumer<Boolean> allow;
    private final Consumer<Boolean> lacksRoom;
    private final LongSupplier nanos;
    private boolean isPaused;
    private long changedAt;
    private long reserve;

    /**
     * @param disk the limits; compactions are only aborted below {@code disk.low}, because an abort refuses writes
     * @param room returns the bytes that may be written before this node stops
     * @param allow aborts and pauses the compactions for false, and resumes them for true
     * @param lacksRoom receives true from an abort until compactions have run again for as long as the pause
     * @param nanos the monotonic clock
     */
    CompactionGuard(
            NodeConfig.Disk disk,
            LongSupplier room,
            Consumer<Boolean> allow,
            Consumer<Boolean> lacksRoom,
            LongSupplier nanos) {
        this.maxReserve = Math.min(RESERVE_BYTES, disk.low() - disk.critical());
        this.room = room;
        this.allow = allow;
        this.lacksRoom = lacksRoom;
        this.nanos = nanos;
    }

    /** Checks the room, and returns the milliseconds in which compactions cannot reach the reserve. */
    long tick() {
        long now = nanos.getAsLong();
        long left = room.getAsLong();
        if (left < reserve) {
            LOG.warn("compactions aborted and paused room-bytes={}: delete data, or enlarge the disk", left);
            lacksRoom.accept(true);
            isPaused = true;
            changedAt = now;
            reserve = 0; // other writes may have used the room, and a small store must still be able to shrink
            allow.accept(false);
            left = room.getAsLong();
        } else if (isPaused && now - changedAt >= PAUSE_NANOS) {
            changedAt = now; // a failure is repeated after another pause
            allow.accept(true);
            isPaused = false;
        } else if (now - changedAt >= PAUSE_NANOS) {
            lacksRoom.accept(false);
        }
        reserve = Math.max(reserve, Math.min(maxReserve, left / 2));
        return Math.max(Ticker.SHORT_MILLIS, Math.min(LONGEST_TICK_MILLIS, (left - reserve) / BYTES_PER_MILLI));
    }
}
