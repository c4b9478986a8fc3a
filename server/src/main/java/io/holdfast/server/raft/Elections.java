// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides when this node may stand for election, and how much longer than the election timeout an election may take
 * ({@code docs/design/replication.md}). Safe for any thread; no method blocks.
 */
final class Elections {
    /** Syncs that an election may take. The candidate and then the voter each sync a file and its folder. */
    private static final int SYNCS = 5;

    /** Terms without a leader that add no time. Votes also split on fast disks. */
    private static final int FREE_TERMS = 2;

    private static final int MAX_DOUBLINGS = 4;

    /** Time without a leader after which a stalled node stands too. Its log may be the only one that can win. */
    static final long LAST_RESORT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final long electionMaxNanos;
    private final Stalls stalls;
    private final LongSupplier nanos;
    private long term = -1;
    private long termAt;
    private long leaderAt;
    private int termsWithoutLeader;
    private volatile long resignedTerm = -1;

    /** @param nanos the monotonic clock */
    Elections(Duration electionMax, Stalls stalls, LongSupplier nanos) {
        this.electionMaxNanos = electionMax.toNanos();
        this.stalls = stalls;
        this.nanos = nanos;
        this.leaderAt = nanos.getAsLong();
    }

    /** Notes a term of this node, and whether it knows a leader in it. */
    synchronized void observe(long current, boolean hasLeader) {
        if (current > term) {
            // Counts changes, not their size: a node that was away has seen no election fail.
            termsWithoutLeader += term < 0 ? 0 : 1;
            term = current;
            termAt = nanos.getAsLong();
        }
        if (hasLeader && current == term) {
            termsWithoutLeader = 0;
            leaderAt = nanos.getAsLong();
        }
    }

    /**
     * Returns the nanoseconds that an election may take in addition to the election timeout. The syncs of this node
     * give the first estimate. Those of the voters may be slower, so the time doubles while elections fail.
     */
    synchronized long extraNanos() {
        int doublings = Math.min(MAX_DOUBLINGS, termsWithoutLeader - FREE_TERMS - 1);
        return Math.max(SYNCS * stalls.syncNanos(), doublings < 0 ? 0 : electionMaxNanos << doublings);
    }

    /** Returns whether the election of the current term may still succeed. Another candidate would end it. */
    synchronized boolean isUnderWay() {
        return termsWithoutLeader > 0 && nanos.getAsLong() - termAt < extraNanos();
    }

    /** Returns whether the disk of this node allows it to lead. */
    synchronized boolean isEligible() {
        return resignedTerm != Long.MAX_VALUE
                && (!stalls.isBlocked() || nanos.getAsLong() - leaderAt > LAST_RESORT_NANOS);
    }

    /** Gives up a term and all earlier ones. After {@link Long#MAX_VALUE}, this node never stands again. */
    synchronized void resign(long ledTerm) {
        resignedTerm = Math.max(resignedTerm, ledTerm);
    }

    boolean hasResigned(long ledTerm) {
        return ledTerm <= resignedTerm;
    }
}
