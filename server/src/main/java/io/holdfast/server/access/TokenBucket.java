// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

/** Allows a rate of events with bursts. Safe for any thread. All times are by {@link System#nanoTime}. */
public final class TokenBucket {
    private final double perNano;
    private final double capacity;
    private double tokens;
    private long filledAt;

    /** Creates a full bucket. */
    public TokenBucket(double perSecond, double capacity, long now) {
        this.perNano = perSecond / 1e9;
        this.capacity = capacity;
        this.tokens = capacity;
        this.filledAt = now;
    }

    /** Returns whether the bucket has a token. */
    public synchronized boolean hasToken(long now) {
        if (now - filledAt > 0) {
            tokens = Math.min(capacity, tokens + (now - filledAt) * perNano);
            filledAt = now;
        }
        return tokens >= 1;
    }

    /** Takes a token if there is one. */
    public synchronized boolean tryTake(long now) {
        boolean hasToken = hasToken(now);
        if (hasToken) {
            tokens--;
        }
        return hasToken;
    }

    public synchronized void refill() {
        tokens = capacity;
    }

    /** Takes a token, even if the bucket then owes it. */
    public synchronized void take(long now) {
        if (!tryTake(now)) {
            tokens--;
        }
    }
}
