// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.metrics.DiskWaits;
import io.holdfast.server.metrics.DiskWaits.Part;
import io.holdfast.server.metrics.WaitTracker;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node is stalled: whether an operation on its disk takes far longer than usual ({@code
 * docs/design/replication.md}). No method needs the disk or a lock of Ratis. Safe for any thread.
 */
public final class Stalls {
    /** Number of syncs that an operation may take on a disk that works. An append takes up to two. */
    public static final int SYNCS_OF_AN_OPERATION = 4;

    /** Longest time of a sync to which the limits adapt. */
    private static final long MAX_SYNC_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Parts without which a leader cannot serve. The mark stands for the whole volume, also while the log is idle. */
    private static final List<Part> ESSENTIAL = List.of(Part.LOG, Part.STORE, Part.MARK, Part.APPLY);

    private static final List<Part> ALL = List.of(Part.values());

    private final DiskWaits waits;
    private final long electionMaxNanos;
    private long lastApplied = Long.MIN_VALUE;
    private WaitTracker.@Nullable Wait applying;

    public Stalls(DiskWaits waits, Duration electionMax) {
        this.waits = waits;
        this.electionMaxNanos = electionMax.toNanos();
    }

    /** Returns the time that an operation may take for other reasons than syncs. */
    private static long allowanceNanos(Part part) {
        return TimeUnit.MILLISECONDS.toNanos(
                switch (part) {
                    case LOG, MARK -> 0;
                    case STORE -> 500; // RocksDB delays writes under load
                    case APPLY -> 10_000; // a busy processor is no reason to change the leader
                    case REQUESTS -> 30_000; // the check of a received snapshot
                    case SNAPSHOT -> 60_000;
                });
    }

    /** Notes the progress of applying. Always the same thread calls this method, periodically. */
    public void noteApplied(long applied, boolean areEntriesWaiting) {
        boolean isStuck = areEntriesWaiting && applied == lastApplied;
        lastApplied = applied;
        if (isStuck && applying == null) {
            applying = waits.of(Part.APPLY).begin();
        } else if (!isStuck && applying != null) {
            applying.end();
            applying = null;
        }
    }

    /** Returns the usual nanoseconds of a sync on this node. */
    long syncNanos() {
        return Math.min(MAX_SYNC_NANOS, waits.syncNanos());
    }

    private long limitNanos() {
        return electionMaxNanos + SYNCS_OF_AN_OPERATION * syncNanos();
    }

    private long overdueNanos(Part part) {
        return Math.max(0, waits.of(part).waitingNanos() - allowanceNanos(part));
    }

    /** Returns a sentence that names the stalled part; empty if this node is not stalled. */
    public String reason() {
        for (Part part : ALL) {
            if (overdueNanos(part) > limitNanos()) {
                return "stalled: no progress of the part '" + part.label() + "' for "
                        + TimeUnit.NANOSECONDS.toMillis(waits.of(part).waitingNanos()) + " ms; check the disk";
            }
        }
        return "";
    }

    public boolean isStalled() {
        return ALL.stream().anyMatch(part -> overdueNanos(part) > limitNanos());
    }

    /** Returns whether this node could not serve as a leader. */
    boolean isBlocked() {
        return blockedNanos() > limitNanos();
    }

    /** Returns whether the entries that this node receives would stay unapplied. */
    boolean isApplyingBlocked() {
        return Math.max(overdueNanos(Part.STORE), overdueNanos(Part.APPLY)) > limitNanos();
    }

    /** Returns the nanoseconds by which the oldest essential operation has exceeded its allowance. */
    public long blockedNanos() {
        long longest = 0;
        for (Part part : ESSENTIAL) {
            longest = Math.max(longest, overdueNanos(part));
        }
        return longest;
    }

    /** Returns whether this node can still vote and store entries for another leader. */
    public boolean canReplicate() {
        return Math.max(overdueNanos(Part.LOG), overdueNanos(Part.MARK)) < electionMaxNanos / 2;
    }

    /** Returns the nanoseconds since the last finished write of the log mark began; empty if there is none. */
    public OptionalLong syncAgeNanos() {
        return waits.syncAgeNanos();
    }

    /** Returns the nanoseconds of the slowest essential operation that runs or has just ended. */
    public long slowestNanos() {
        return ESSENTIAL.stream()
                .mapToLong(part -> waits.of(part).slowestNanos())
                .max()
                .orElseThrow();
    }
}
