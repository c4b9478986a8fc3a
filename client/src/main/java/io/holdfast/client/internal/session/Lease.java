// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The lease of a session, according to the client's monotonic clock.
 *
 * <p>The lease begins with the time at which the last answered keep-alive was <em>sent</em>. The leader has received it
 * later, so the leader's lease ends later than the client's. A lease that is lost stays lost: a late answer does not
 * restore it, because the application may already know of the loss.
 *
 * <p>The leader may grant an idle session a <em>rest</em>. The lease then begins at the end of the rest, on both sides.
 * A request ends the rest: here before it is sent, and so earlier than on the leader.
 */
final class Lease {
    /** Maximum number of unanswered keep-alives that are stored. An answer to an older one would come too late. */
    private static final int REMEMBERED = 64;

    private static final long NO_NONCE = Long.MAX_VALUE;

    /** Answers without a rest after which the session counts as active. A single call causes fewer. */
    private static final int ACTIVE_ANSWERS = 4;

    private final Deque<Sent> unanswered = new ArrayDeque<>();
    private volatile long ttlNanos;
    private volatile long graceNanos;
    private volatile long validFrom;
    private volatile boolean lost;
    private volatile long lateAnswers;
    private long lastNonce;
    private Sent lastAnswered;
    private long roundTripNanos = Long.MAX_VALUE;

    /** True if the session was used since the last keep-alive. It has no rest then, and accepts none. */
    private volatile boolean used = true;

    /** First keep-alive whose answer may begin a rest. */
    private long idleFrom = NO_NONCE;

    private volatile boolean isIdle;
    private volatile long restEnd;
    private long answersSinceRest = ACTIVE_ANSWERS;

    private record Sent(long nonce, long at) {}

    /**
     * Creates a lease.
     *
     * @param openedAt the time at which the {@code Hello} that opened the session was sent
     */
    Lease(long ttlNanos, long graceNanos, long openedAt) {
        this.ttlNanos = ttlNanos;
        this.graceNanos = Math.min(graceNanos, ttlNanos);
        this.validFrom = openedAt;
        this.restEnd = openedAt;
        this.lastAnswered = new Sent(0, openedAt);
    }

    /** Applies the current values of the cluster. A shorter time to live is effective immediately. */
    synchronized void adjust(long ttl, long grace) {
        ttlNanos = ttl;
        graceNanos = Math.min(grace, ttl);
    }

    long ttlNanos() {
        return ttlNanos;
    }

    /** Returns the time until the lease is lost; not positive if it has expired. */
    long nanosLeft(long now) {
        return ttlNanos - (now - validFrom);
    }

    long graceNanos() {
        return graceNanos;
    }

    /** Records a keep-alive that is about to be sent, and returns its nonce. */
    synchronized long sending(long now) {
        if (unanswered.size() == REMEMBERED) {
            unanswered.removeFirst();
        }
        long nonce = ++lastNonce;
        unanswered.addLast(new Sent(nonce, now));
        if (!used) {
            idleFrom = Math.min(idleFrom, nonce);
        }
        used = false;
        return nonce;
    }

    /** Handles the answer to a keep-alive. Extends the lease, unless it was lost before. */
    synchronized void answered(long nonce, long now) {
        SessionState before = state(now);
        if (before == SessionState.LOST) {
            return;
        }
        if (before == SessionState.SUSPENDED) {
            lateAnswers++; // first, so that a thread which sees the new state also sees this number
        }
        while (!unanswered.isEmpty() && unanswered.getFirst().nonce() <= nonce) {
            Sent sent = unanswered.removeFirst();
            if (sent.nonce() == nonce) {
                lastAnswered = sent;
                answersSinceRest++;
                roundTripNanos = Math.min(roundTripNanos, now - sent.at());
                if (sent.at() - validFrom > 0) {
                    validFrom = sent.at();
                }
            }
        }
    }

    /** Returns the shortest time that the answer to a keep-alive has taken; 0 before the first one. */
    synchronized long roundTripNanos() {
        return roundTripNanos == Long.MAX_VALUE ? 0 : roundTripNanos;
    }

    /** Returns whether the session was not used since the keep-alive before this one. */
    synchronized boolean isIdleAt(long nonce) {
        return nonce >= idleFrom;
    }

    /** Begins the rest that the last answer has granted, unless the session was used since its keep-alive. */
    synchronized void beginRest(long nonce, long nanos) {
        if (nanos > 0 && isIdleAt(nonce) && nonce == lastAnswered.nonce()) {
            restEnd = lastAnswered.at() + nanos;
            validFrom = restEnd;
            answersSinceRest = 0;
            isIdle = true;
        }
    }

    /** Ends the rest, and declines those that are on their way. Returns whether one was in progress. */
    synchronized boolean endRest(long now) {
        idleFrom = NO_NONCE;
        boolean rests = restEnd - now > 0;
        if (rests) {
            restEnd = now;
            validFrom = now;
        }
        return rests;
    }

    /** Ends the rest, and lets the next keep-alive request none. Returns whether the session was idle. */
    synchronized boolean use(long now) {
        boolean wasIdle = isIdle;
        endRest(now);
        isIdle = false;
        used = true; // last, because other threads skip this method when they see it
        return wasIdle;
    }

    /** Returns whether the session has had a rest since its last use. It holds no lock then. */
    boolean isIdle() {
        return isIdle;
    }

    boolean isUsed() {
        return used;
    }

    /** Returns the end of the current or last rest, or the time of the opening. */
    long restEnd() {
        return restEnd;
    }

    /** Returns whether the session has had no rest recently. */
    synchronized boolean isActive() {
        return answersSinceRest >= ACTIVE_ANSWERS;
    }

    /** Returns whether the last keep-alive has no answer yet. */
    synchronized boolean awaitsAnswer() {
        return !unanswered.isEmpty();
    }

    /** Returns the number of answers that have arrived during a suspension. */
    long lateAnswers() {
        return lateAnswers;
    }

    /** Returns whether {@link #state} has reported the loss. It does not read the clock. */
    boolean isKnownLost() {
        return lost;
    }

    void lose() {
        lost = true;
    }

    /** Returns the state at a time. If the lease has expired by then, it is lost from now on. */
    SessionState state(long now) {
        if (lost) {
            return SessionState.LOST;
        }
        long silent = now - validFrom;
        if (silent < graceNanos) {
            return SessionState.CONNECTED;
        }
        if (silent < ttlNanos) {
            return SessionState.SUSPENDED;
        }
        return expire(now);
    }

    /** Checks the lease again under the lock, because an answer can arrive after the caller has read the clock. */
    private synchronized SessionState expire(long now) {
        if (now - validFrom < ttlNanos) {
            return SessionState.SUSPENDED;
        }
        lost = true;
        return SessionState.LOST;
    }
}
