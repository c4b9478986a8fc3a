// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.lease;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.statemachine.rows.SessionRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leases of the sessions on the leader. They are not replicated; a new leader gives each session its full time to live.
 *
 * <p>Safe for any thread. All times are by {@link System#nanoTime}.
 */
public final class SessionLeases {
    private static final Logger LOG = LoggerFactory.getLogger(SessionLeases.class);

    private static final long MAX_RESTING_DELAY_NANOS = 100_000_000;

    /** Number of sessions up to which rests are aligned. The bursts of more keep-alives could delay calls. */
    static final int MOST_ALIGNED = 2_000;

    private final ConcurrentHashMap<SessionId, SessionLease> leases = new ConcurrentHashMap<>();
    private final AtomicInteger withStreams = new AtomicInteger();
    private final long graceNanos;

    /** True if a lease may end earlier than the last scan has found. It is set after the change of the lease. */
    private volatile boolean mustScan;

    private long scannedAt;

    /** Time after the last scan within which no lease ends. */
    private long quietNanos;

    public SessionLeases(long graceNanos) {
        this.graceNanos = graceNanos;
    }

    private Optional<SessionLease> of(SessionId session) {
        return Optional.ofNullable(leases.get(session));
    }

    /** Adds a session that has no connection to this leader yet. Its client has the full time to live to connect. */
    public void restore(SessionId session, SessionRow row, long now) {
        SessionLease lease = new SessionLease(row, now);
        if (leases.put(session, lease) == null) {
            count(lease, 1);
        }
        mustScan = true;
    }

    /** Notes that a new or resumed session has a connection. */
    public void attach(SessionId session, SessionRow row, long now) {
        SessionLease lease = new SessionLease(row, now);
        SessionLease known = leases.putIfAbsent(session, lease);
        if (known == null) {
            count(lease, 1);
            mustScan = true;
        } else {
            known.attach(now); // this only extends the lease
        }
    }

    private void count(SessionLease lease, int change) {
        withStreams.addAndGet(lease.needsStream() ? change : 0);
    }

    /** Returns the number of sessions that lack their connection, if that many sessions have one. */
    public int unconnected(int attached) {
        return Math.max(0, withStreams.get() - attached);
    }

    /** Returns the id of the session's user; 0 if it has none, or if there is no such session. */
    public long userOf(SessionId session) {
        return of(session).map(SessionLease::user).orElse(0L);
    }

    /**
     * Returns whether this is the secret of the session. Returns false if there is no such session. The time does not
     * depend on the content of the secret.
     */
    public boolean hasSecret(SessionId session, ByteString secret) {
        SessionLease lease = leases.get(session);
        return lease != null && lease.hasSecret(secret);
    }

    /** Returns the newest session that the calls of each user share, by the user. It visits all sessions. */
    public Map<Long, SessionKey> shared() {
        Map<Long, SessionKey> keys = new HashMap<>();
        leases.forEach((session, lease) -> {
            ByteString secret = lease.sharedSecret();
            if (secret != null) {
                keys.merge(
                        lease.user(),
                        SessionKey.newBuilder()
                                .setSession(session.value())
                                .setSecret(secret)
                                .build(),
                        (one, other) -> one.getSession() > other.getSession() ? one : other);
            }
        });
        return keys;
    }

    /** Notes that the client has sent a message over its connection. */
    public void confirm(SessionId session) {
        of(session).ifPresent(SessionLease::confirm);
    }

    /**
     * Claims the session for a connection that proves the secret. The lease is extended at once, although resuming
     * waits for the log: a slow disk must not end the sessions of clients that are connected.
     *
     * @return false if the secret is wrong, or if the end of the session was proposed
     */
    public boolean claim(SessionId session, ByteString secret, long now) {
        SessionLease lease = leases.get(session);
        return lease != null && lease.hasSecret(secret) && lease.claim(now);
    }

    /** Notes that a connection with a claim has ended. */
    public void releaseClaim(SessionId session, long now) {
        of(session).ifPresent(lease -> lease.releaseClaim(now));
        mustScan = true;
    }

    /**
     * Notes that the connection of the session has ended. The grace period begins, but only if a message has arrived
     * over the connection. Otherwise, the client did not wait for the answer of the leader, and will try again; it has
     * its full time to live for that.
     *
     * @param graceFrom the start of the grace period; now or later
     */
    public void detach(SessionId session, long graceFrom) {
        of(session).ifPresent(lease -> lease.detach(graceFrom));
        mustScan = true;
    }

    /**
     * Extends the lease after a keep-alive. Returns false if the end of the session was proposed; the keep-alive must
     * not be answered then.
     */
    public boolean renew(SessionId session, long now) {
        SessionLease lease = leases.get(session);
        return lease != null && lease.renew(now);
    }

    /**
     * Returns whether a keep-alive may be answered: no grace period runs, and the end of the session was not proposed.
     * The client counts its grace period from an answered keep-alive, and the leader from the end of the connection,
     * which must be later.
     */
    public boolean mayAnswer(SessionId session) {
        SessionLease lease = leases.get(session);
        return lease != null && lease.mayAnswer();
    }

    /** Postpones the TTL and the grace period of an idle session. Returns the nanoseconds of that rest; 0 for none. */
    public long beginRest(SessionId session, long now) {
        SessionLease lease = leases.get(session);
        return lease == null ? 0 : lease.beginRest(graceNanos, leases.size() <= MOST_ALIGNED, now);
    }

    /**
     * Returns how long the keep-alive of a resting session may wait for others, to share their quorum check. It is
     * well below the timers that clients derive from the grace period.
     */
    public long restingDelayNanos() {
        return Math.min(MAX_RESTING_DELAY_NANOS, graceNanos / 20);
    }

    /** Ends the rest of a session, if it has one, because a request may give it a hold. */
    public void endRest(SessionId session, long now) {
        SessionLease lease = leases.get(session);
        if (lease != null && lease.endRest(now)) {
            mustScan = true;
        }
    }

    public void remove(SessionId session) {
        SessionLease lease = leases.remove(session);
        if (lease != null) {
            count(lease, -1);
        }
    }

    /** Gives each session its full time to live again, because the leader itself was paused. */
    public void renewAll(long now) {
        leases.values().forEach(lease -> lease.restart(now));
    }

    /**
     * Returns the sessions that have expired, and marks them: their end must be proposed now. A session is returned
     * again until it has ended, but logged once.
     */
    public synchronized List<SessionId> markExpired(long now) {
        if (!mustScan && now - scannedAt <= quietNanos) {
            return List.of();
        }
        mustScan = false;
        scannedAt = now;
        quietNanos = Long.MAX_VALUE;
        List<SessionId> expired = new ArrayList<>();
        List<SessionId> fresh = new ArrayList<>();
        leases.forEach((session, lease) -> {
            boolean wasExpired = lease.isExpired();
            if (lease.markExpired(graceNanos, now)) {
                (wasExpired ? expired : fresh).add(session);
            }
            quietNanos = Math.min(quietNanos, lease.nanosLeft(graceNanos, now));
        });
        if (!fresh.isEmpty()) {
            LOG.info("sessions expired count={} first={}", fresh.size(), Collections.min(fresh));
        }
        expired.addAll(fresh);
        expired.sort(null);
        return List.copyOf(expired);
    }
}
