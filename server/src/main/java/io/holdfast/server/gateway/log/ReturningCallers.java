// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import java.util.concurrent.TimeUnit;

/**
 * Decides how long a batch waits for the callers that have just received their outcomes. Without a wait, the first to
 * return gets an entry of its own, and the others wait for that. A single caller never waits. Times are monotonic
 * nanoseconds. Not thread-safe.
 */
final class ReturningCallers {
    static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Largest number that is awaited. More callers fill entries anyway, and gain from two of them in flight. */
    static final int MAX_CALLERS = 8;

    /** Entries without a wait after a useless one. Independent or distant callers do not return in time. */
    static final int PENALTY = 32;

    /** Number of useless waits in a row that cause no pause yet. */
    private static final int TOLERATED = 2;

    private int awaited;
    private long until;
    private boolean hasDelayed;
    private int debt;

    /** Notes outcomes before they are sent. */
    void answered(int outcomes, long now) {
        expire(now);
        debt = Math.max(0, debt - 1);
        awaited = debt > TOLERATED * PENALTY || awaited + outcomes > MAX_CALLERS ? 0 : awaited + outcomes;
        if (!hasDelayed) { // a request that waits already must not wait longer
            until = now + WAIT_NANOS;
        }
    }

    /** Notes a request. */
    void returned() {
        if (awaited > 0 && --awaited == 0 && hasDelayed) {
            debt = Math.max(0, debt - PENALTY / 4);
        }
    }

    /** Returns how long the next batch must wait; 0 unless it is ready, and may wait. */
    long delay(long now, boolean mayWait) {
        expire(now);
        hasDelayed = mayWait && awaited > 0;
        return hasDelayed ? until - now : 0;
    }

    /** Returns whether a batch waits, and a further request has not ended that. */
    boolean isDelaying() {
        return hasDelayed && awaited > 0;
    }

    private void expire(long now) {
        if (awaited > 0 && now - until >= 0) {
            debt += hasDelayed ? PENALTY : 0;
            awaited = 0;
        }
    }
}
