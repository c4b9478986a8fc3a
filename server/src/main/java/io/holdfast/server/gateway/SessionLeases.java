// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.SessionId;
import io.holdfast.statemachine.rows.SessionRow;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Leases of the sessions on the leader: the time of the last message from each client. The leases are not replicated; a
 * new leader gives each session its full time to live.
 *
 * <p>A client counts its lease from the sending of the last keep-alive that was answered. The leader counts from the
 * arrival of the last keep-alive that it received, so its lease never ends first. All times are by {@link
 * System#nanoTime}.
 */
public final class SessionLeases {
    /**
     * Tolerance for a client whose clock is faster than that of the leader, in addition to the order of the events
     * above.
     */
    private static final long DRIFT_NANOS = 100_000_000;

    private static final long PROPOSE_AGAIN_NANOS = 1_000_000_000;

    private final ConcurrentHashMap<SessionId, LeaseState> leases = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<SessionId, ByteString> secrets = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<SessionId, Long> users = new ConcurrentHashMap<>();
    private final long graceNanos;

    /** Lease of one session. Guarded by itself. */
    private static final class LeaseState {
        final long ttlNanos;
        long renewedAt;
        boolean connected;
        /** True if a message arrived over its connection, so that the client has received Welcome. */
        boolean confirmed;
        /** Number of connections that have proved the session's secret, and wait for the log to resume the session. */
        int claims;

        long disconnectedAt;
        boolean expired;
        long proposedAt;

        LeaseState(long ttlNanos, long now, boolean connected) {
            this.ttlNanos = ttlNanos;
            this.renewedAt = now;
            this.connected = connected;
            this.disconnectedAt = now;
        }
    }

    SessionLeases(long graceNanos) {
        this.graceNanos = graceNanos;
    }

    /** Adds a session that exists at the beginning of the term. Its client has the full time to live to connect. */
    void restore(SessionId session, long ttlNanos, long now) {
        leases.put(session, new LeaseState(ttlNanos, now, true));
    }

    /** Notes the secret and the user of a session. */
    void setOwner(SessionId session, SessionRow row) {
        users.put(session, row.getUser());
        setSecret(session, row.getSecret());
    }

    /** Returns the id of the session's user; 0 if it has none, or if there is no such session. */
    long userOf(SessionId session) {
        return users.getOrDefault(session, 0L);
    }

    /** Notes that a new or resumed session has a connection. */
    void attach(SessionId session, long ttlNanos, long now) {
        LeaseState lease = leases.computeIfAbsent(session, id -> new LeaseState(ttlNanos, now, true));
        synchronized (lease) {
            lease.renewedAt = now;
            lease.connected = true;
            lease.confirmed = false;
        }
    }

    /** Notes that the client has sent a message over its connection. */
    void confirm(SessionId session) {
        LeaseState lease = leases.get(session);
        if (lease != null) {
            synchronized (lease) {
                lease.confirmed = true;
            }
        }
    }

    /** Stores the secret of the session, for {@link #claim}. */
    void setSecret(SessionId session, ByteString secret) {
        secrets.put(session, secret);
    }

    /**
     * Claims the session for a connection that proves the secret. The lease is extended at once, although resuming
     * waits for the log: a slow disk must not end the sessions of clients that are connected.
     *
     * @return false if the secret is wrong, or if the end of the session was proposed
     */
    boolean claim(SessionId session, ByteString secret, long now) {
        LeaseState lease = leases.get(session);
        if (lease == null || !hasSecret(session, secret)) {
            return false;
        }
        synchronized (lease) {
            if (lease.expired) {
                return false;
            }
            lease.claims++;
            lease.renewedAt = now;
            return true;
        }
    }

    /** Notes that a connection with a claim has ended. */
    void releaseClaim(SessionId session, long now) {
        LeaseState lease = leases.get(session);
        if (lease != null) {
            synchronized (lease) {
                lease.claims--;
                lease.disconnectedAt = now;
            }
        }
    }

    /**
     * Notes that the connection of the session has ended. The grace period begins, but only if a message has arrived
     * over the connection. Otherwise, the client did not wait for the answer of the leader, and will try again; it has
     * its full time to live for that.
     */
    void detach(SessionId session, long now) {
        LeaseState lease = leases.get(session);
        if (lease != null) {
            synchronized (lease) {
                lease.connected = !lease.confirmed;
                lease.disconnectedAt = now;
            }
        }
    }

    /**
     * Extends the lease after a keep-alive. Returns false if the end of the session was proposed; the keep-alive must
     * not be answered then.
     */
    boolean renew(SessionId session, long now) {
        LeaseState lease = leases.get(session);
        if (lease == null) {
            return false;
        }
        synchronized (lease) {
            if (lease.expired) {
                return false;
            }
            lease.renewedAt = now;
            lease.confirmed = true;
            return true;
        }
    }

    /**
     * Returns whether the session has a connection and its end was not proposed. Only then may a keep-alive be
     * answered: the client counts its grace period from an answered keep-alive, and the leader from the end of the
     * connection, which must be later.
     */
    boolean isConnected(SessionId session) {
        LeaseState lease = leases.get(session);
        if (lease == null) {
            return false;
        }
        synchronized (lease) {
            return lease.connected && !lease.expired;
        }
    }

    /**
     * Returns whether this is the secret of the session. Returns false if there is no such session. The time does not
     * depend on the content of the secret.
     */
    boolean hasSecret(SessionId session, ByteString secret) {
        ByteString expected = secrets.get(session);
        return expected != null && Secrets.areEqual(expected, secret);
    }

    void remove(SessionId session) {
        leases.remove(session);
        secrets.remove(session);
        users.remove(session);
    }

    /** Gives each session its full time to live again, because the leader itself was paused. */
    public void renewAll(long now) {
        leases.values().forEach(lease -> {
            synchronized (lease) {
                lease.renewedAt = now;
                lease.disconnectedAt = now;
            }
        });
    }

    /**
     * Returns the sessions that have expired, and marks them: their end must be proposed now. A session is returned
     * again if its end is not committed in time.
     */
    public List<SessionId> markExpired(long now) {
        List<SessionId> expired = new ArrayList<>();
        leases.forEach((session, lease) -> {
            synchronized (lease) {
                if (hasExpired(lease, now)) {
                    lease.expired = true;
                    lease.proposedAt = now;
                    expired.add(session);
                }
            }
        });
        expired.sort(null);
        return expired;
    }

    private boolean hasExpired(LeaseState lease, long now) {
        if (lease.expired) {
            return now - lease.proposedAt > PROPOSE_AGAIN_NANOS;
        }
        return now - lease.renewedAt > lease.ttlNanos + DRIFT_NANOS
                || (!lease.connected && lease.claims == 0 && now - lease.disconnectedAt > graceNanos);
    }

    /** Returns the nanoseconds since the last message of the session; null if there is no such session. */
    public @Nullable Long idleNanos(SessionId session, long now) {
        LeaseState lease = leases.get(session);
        if (lease == null) {
            return null;
        }
        synchronized (lease) {
            return now - lease.renewedAt;
        }
    }
}
