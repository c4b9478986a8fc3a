// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.lease;

import com.google.protobuf.ByteString;
import io.holdfast.statemachine.log.SessionMode;
import io.holdfast.statemachine.rows.SessionRow;
import org.jspecify.annotations.Nullable;

/**
 * Lease of one session on the leader. A client counts its lease from the sending of the last keep-alive that was
 * answered. The leader counts from the arrival of the last keep-alive that it received, so its lease never ends first.
 *
 * <p>Safe for any thread. All times are by {@link System#nanoTime}.
 */
final class SessionLease {
    /**
     * Tolerance for a client whose clock is faster than that of the leader, in addition to the order of the events
     * above.
     */
    private static final long DRIFT_NANOS = 100_000_000;

    private static final long PROPOSE_AGAIN_NANOS = 1_000_000_000;

    /**
     * Bounds of a rest before its alignment. A shorter one saves little, and a longer one would approach the idle
     * timeouts of proxies.
     */
    private static final long LEAST_REST_NANOS = 1_000_000_000;

    private static final long MOST_REST_NANOS = 5_000_000_000L;

    /** Period of the times at which aligned rests end. Their keep-alives share a quorum check and few wake-ups. */
    private static final long SLOT_NANOS = 250_000_000;

    /** Precision of that alignment. A client wakes once more whenever the length of its rest changes. */
    private static final long STEP_NANOS = 25_000_000;

    private final ByteString secret;
    private final long user;
    private final SessionMode mode;
    private final long ttlNanos;
    private long renewedAt;
    /** True if a message arrived over the latest connection, so that the client has received Welcome. */
    private boolean confirmed;
    /** True from the end of a confirmed connection until the session has another one. */
    private boolean inGrace;
    /** Number of connections that have proved the session's secret, and wait for the log to resume the session. */
    private int claims;

    /** End of the last rest. Neither the TTL nor the grace period begins before it. */
    private long restEnd;

    private long disconnectedAt;
    private boolean expired;
    private long proposedAt;

    SessionLease(SessionRow row, long now) {
        this.secret = row.getSecret();
        this.user = row.getUser();
        this.mode = row.getMode();
        this.ttlNanos = row.getTtl();
        this.renewedAt = now;
        this.disconnectedAt = now;
        this.restEnd = now;
    }

    long user() {
        return user;
    }

    /** Returns whether the client keeps a connection for the session. */
    boolean needsStream() {
        return mode == SessionMode.STREAM;
    }

    /** Returns the secret if the calls of a user share the session; else null. */
    @Nullable
    ByteString sharedSecret() {
        return mode == SessionMode.SHARED_CALLS ? secret : null;
    }

    boolean hasSecret(ByteString shown) {
        return Secrets.areEqual(secret, shown);
    }

    synchronized void attach(long now) {
        renewedAt = now;
        inGrace = false;
        confirmed = false;
    }

    synchronized void confirm() {
        confirmed = true;
    }

    synchronized long beginRest(long graceNanos, boolean isAligned, long now) {
        // The next leader has no record of the rest. Its full TTL must cover the rest and the client's grace period.
        long nanos = Math.min(MOST_REST_NANOS, Math.min(ttlNanos / 3, ttlNanos - graceNanos));
        if (nanos < LEAST_REST_NANOS || !mayAnswer()) {
            return 0;
        }
        if (isAligned) { // the client counts from its keep-alive, and not from the answer
            nanos -= nanos % SLOT_NANOS + Math.floorMod(renewedAt, SLOT_NANOS) / STEP_NANOS * STEP_NANOS;
        }
        restEnd = now + Math.max(nanos, restEnd - now); // the client may still rely on a longer rest
        return nanos;
    }

    /** Returns whether a rest was in progress. */
    synchronized boolean endRest(long now) {
        boolean rests = restEnd - now > 0;
        if (rests) {
            restEnd = now;
        }
        return rests;
    }

    private long nanosSince(long event, long now) {
        return Math.min(now - event, now - restEnd);
    }

    synchronized boolean claim(long now) {
        if (!expired) {
            claims++;
            renewedAt = now;
        }
        return !expired;
    }

    synchronized void releaseClaim(long now) {
        claims--;
        disconnectedAt = now;
    }

    synchronized void detach(long graceFrom) {
        inGrace = confirmed && mode == SessionMode.STREAM; // other callers cannot notice the end of the stream
        disconnectedAt = graceFrom;
    }

    synchronized boolean renew(long now) {
        if (!expired) {
            renewedAt = now;
            confirmed = true;
        }
        return !expired;
    }

    synchronized boolean isExpired() {
        return expired;
    }

    synchronized boolean mayAnswer() {
        return !inGrace && !expired;
    }

    synchronized void restart(long now) {
        renewedAt = now;
        disconnectedAt = now;
    }

    /** Returns the nanoseconds after which the end of the session must be proposed; negative if that is due. */
    synchronized long nanosLeft(long graceNanos, long now) {
        if (expired) {
            return PROPOSE_AGAIN_NANOS - (now - proposedAt);
        }
        if (mode == SessionMode.SHARED_CALLS) {
            return Long.MAX_VALUE; // each of its holds and waits has its own time
        }
        long left = ttlNanos + DRIFT_NANOS - nanosSince(renewedAt, now);
        return inGrace && claims == 0 ? Math.min(left, graceNanos - nanosSince(disconnectedAt, now)) : left;
    }

    /** Returns whether the end of the session must be proposed now, and notes that it is. */
    synchronized boolean markExpired(long graceNanos, long now) {
        boolean isDue = nanosLeft(graceNanos, now) < 0;
        if (isDue) {
            expired = true;
            proposedAt = now;
        }
        return isDue;
    }
}
