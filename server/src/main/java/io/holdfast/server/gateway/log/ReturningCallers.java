// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import java.util.concurrent.TimeUnit;

/**
 * Decides how long a batch waits for the callers of the entry that was just committed. Without a wait, the callers form
 * two groups, and each waits for the commit of the other ({@code docs/design/replication.md}). It expects one request
 * for each outcome. Times are monotonic nanoseconds. Not thread-safe.
 */
final class ReturningCallers {
    static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** Longest wait, as a multiple of the time of a commit. */
    static final int MAX_COMMITS = 4;

    /** Greatest rise of the limit, in commits for each unit of {@link ProcessorWaits#share}. */
    private static final int MAX_RISE = 16;

    /** Entries that do not wait after 1, 2, 3 and more useless waits in a row. Not all callers return in time. */
    private static final int[] PAUSES = {0, 1, 4, 16, 64, 256};

    /** Requests that an entry needs for each later one. Otherwise the wait has only collected independent callers. */
    private static final int REQUESTS_PER_MISS = 8;

    /** Weight of the latest commit in {@link #commitNanos}. */
    private static final double WEIGHT = 0.125;

    private final ProcessorWaits processor;

    /** Mean time from the append of an entry to its commit. */
    private double commitNanos;

    /** True from a commit until its outcomes, whose number is not known before. */
    private boolean isApplying;

    private int awaited;
    private long until;
    private boolean hasDelayed;

    /** Requests of the latest batch. */
    private int requests;

    /** True if that batch has waited, until its commit. */
    private boolean hasCollected;

    private boolean hasTimedOut;

    private int uselessWaits;
    private int pauseLeft;

    ReturningCallers(ProcessorWaits processor) {
        this.processor = processor;
    }

    /**
     * Notes a commit, which begins a wait. The applying thread calls this method and {@link #answered}.
     *
     * @param nanos the time from the append to the commit; 0 for no wait
     * @param queued the number of requests that have missed the entry
     */
    void committed(long nanos, int queued, long now) {
        processor.begin(now);
        if (hasCollected) {
            judge(!hasTimedOut && queued <= requests / REQUESTS_PER_MISS);
            hasCollected = false;
        }
        commitNanos += WEIGHT * ((double) Math.min(nanos, MAX_WAIT_NANOS) - commitNanos);
        if (pauseLeft > 0) {
            pauseLeft--;
        } else if (nanos > 0) {
            expire(now);
            hasTimedOut = false;
            isApplying = true;
            if (!hasDelayed) { // a request that waits already must not wait longer
                until = now + limit();
            }
        }
    }

    private void judge(boolean wasUseful) {
        pauseLeft = wasUseful ? 0 : PAUSES[uselessWaits];
        uselessWaits = wasUseful ? 0 : Math.min(uselessWaits + 1, PAUSES.length - 1);
    }

    /**
     * Returns the limit of a wait. Overlapping entries need free processors, so without them it may be longer. It rises
     * faster after a large batch: the applying thread is idle while the callers return, so it misses their load.
     */
    private long limit() {
        int rise = Math.clamp(requests / 2, MAX_COMMITS, MAX_RISE);
        double commits = Math.min(MAX_COMMITS, 1 + rise * processor.share());
        return Math.min(MAX_WAIT_NANOS, (long) (commits * commitNanos));
    }

    /** Notes outcomes before they are sent. */
    void answered(int outcomes, long now) {
        processor.end(now);
        awaited += isApplying ? outcomes : 0;
        isApplying = false;
    }

    /** Notes a request. */
    void returned() {
        awaited = Math.max(0, awaited - 1);
    }

    /** Returns how long the next batch must wait; 0 unless it is ready, and may wait. */
    long delay(long now, boolean mayWait) {
        expire(now);
        boolean waits = mayWait && (isApplying || awaited > 0);
        hasDelayed = mayWait && (hasDelayed || waits);
        return waits ? until - now : 0;
    }

    /** Returns whether a batch waits, and the last outcomes or requests have not ended that. */
    boolean isDelaying() {
        return hasDelayed && (isApplying || awaited > 0);
    }

    /** Notes that a batch with that many requests is appended. */
    void appended(int count) {
        requests = count;
        hasCollected = hasDelayed && count > 0;
        hasDelayed = false;
        isApplying = false;
        awaited = 0;
    }

    private void expire(long now) {
        if (now - until >= 0 && (isApplying || awaited > 0)) {
            hasTimedOut = true;
            isApplying = false;
            awaited = 0;
        }
    }
}
