// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.NotLeader;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Time limits for the answer to {@code Hello}, in nanoseconds. Each notice of the leader restarts the limit.
 *
 * <p>After a failover, a whole fleet connects at once, and each repeated attempt makes the nodes slower. So a session
 * waits longer for a follower of its last leader, if it is idle or the cluster seems overloaded. It does so only if
 * that leader is gone, because the grace period may run otherwise. This class belongs to the session thread and is not
 * thread-safe.
 */
final class HelloLimits {
    private static final long RESUME_MILLIS = 500;

    /** The leader must commit a log entry to open a session, but not to resume one. */
    private static final long OPEN_MILLIS = 1_000;

    private static final long MOST_MILLIS = 3_000;

    /** Round trips that the first limit allows. The first bytes arrive after two. */
    private static final int ROUND_TRIPS = 3;

    /** Factor up to which received bytes prolong a limit. A node that does not read still sends pings. */
    private static final int HANDSHAKES_FACTOR = 3;

    private final SessionKeeper keeper;
    private @Nullable Future<?> timer;
    private boolean isLeaderGone;

    /** True after a long wait without an answer. The node may hang, so only a report of a new leader allows another. */
    private boolean hasWaited;

    /** First follower of this search that has accepted a connection, but has not answered since. */
    private @Nullable Route silent;

    /** Address of the new leader in the last answer of another node; empty if that has named none. */
    private String reported = "";

    HelloLimits(SessionKeeper keeper) {
        this.keeper = keeper;
    }

    /** Runs {@code timedOut} when the attempt has reached its limit, unless {@link #stop} is called before. */
    void restart(Connection attempt, int rounds, Runnable timedOut) {
        stop();
        long limit = of(attempt, rounds);
        timer = keeper.schedule(() -> check(attempt, limit, timedOut), limit);
    }

    private void check(Connection attempt, long limit, Runnable timedOut) {
        long now = keeper.options().nanoTime().getAsLong();
        long further = Math.max(attempt.progress().takeLostNanos(), extend(attempt, limit, now));
        if (further > 0) {
            timer = keeper.schedule(() -> check(attempt, limit, timedOut), further);
        } else {
            timedOut.run();
        }
    }

    void stop() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    void welcomed() {
        isLeaderGone = false;
        hasWaited = false;
        silent = null;
        reported = "";
    }

    /** Notes that a connection has failed, without a timeout. */
    void broken(Connection attempt) {
        isLeaderGone |= isToLastLeader(attempt) && attempt.progress().step() == ConnectProgress.Step.CONNECT;
    }

    void notLeader(Connection from, NotLeader answer) {
        boolean isNew = keeper.routes().isReplacedBy(answer.getLeader());
        isLeaderGone |= isNew || isToLastLeader(from);
        hasWaited &= !isNew;
        reported = isNew ? answer.getLeaderAddress() : "";
        if (from.route().equals(silent)) {
            silent = null;
        }
    }

    private boolean isToLastLeader(Connection connection) {
        return connection.route().equals(keeper.routes().session());
    }

    /** Returns the limit of an attempt. It grows with the rounds in which no node has answered in time. */
    private static long of(Connection attempt, int rounds) {
        long first = first(attempt.session().lease());
        return Math.min(TimeUnit.MILLISECONDS.toNanos(MOST_MILLIS), first << Math.min(rounds, 3));
    }

    /** Returns the limit in the first round. The lease is null for a new session. */
    static long first(@Nullable Lease lease) {
        long open = TimeUnit.MILLISECONDS.toNanos(OPEN_MILLIS);
        long resume = TimeUnit.MILLISECONDS.toNanos(RESUME_MILLIS);
        return lease == null ? open : Math.min(open, Math.max(resume, ROUND_TRIPS * lease.roundTripNanos()));
    }

    /** Returns the time until the next check of an attempt that has reached its limit; not positive if it must end. */
    private long extend(Connection attempt, long limit, long now) {
        long left = afterBytes(attempt.progress().lastBytesAt() - attempt.helloAt(), limit) - (now - attempt.helloAt());
        if (left > 0 || !hasReachedFollower(attempt)) {
            return left;
        }
        left = extendForFleet(attempt, now);
        if (left <= 0 && silent == null) {
            silent = attempt.route();
        }
        return left;
    }

    /**
     * Returns the limit of an attempt that has received its last bytes at that age; 0 if it has received none. A relay,
     * TLS and the offer each take a round trip, and a new attempt would repeat them.
     */
    static long afterBytes(long age, long limit) {
        long most = Math.min(HANDSHAKES_FACTOR * limit, TimeUnit.MILLISECONDS.toNanos(MOST_MILLIS));
        return age > 0 ? Math.min(age + limit, most) : 0;
    }

    private long extendForFleet(Connection attempt, long now) {
        Lease lease = attempt.session().lease();
        if (lease == null || !isLeaderGone || hasWaited || !mayWaitFor(attempt)) {
            return 0;
        }
        long limit = attempt.session().isIdle() ? lease.ttlNanos() / 3 : inUse(lease, now);
        long left = limit - (now - attempt.helloAt());
        hasWaited = left <= 0;
        return Math.min(TimeUnit.MILLISECONDS.toNanos(RESUME_MILLIS), left); // a call may shorten the wait
    }

    /** Returns the longer limit of a session in use. The attempt leaves the others as much of the lease as it takes. */
    static long inUse(Lease lease, long now) {
        long most = Math.min(TimeUnit.MILLISECONDS.toNanos(MOST_MILLIS), lease.ttlNanos() / 3);
        return Math.min(most, lease.nanosLeft(now));
    }

    private boolean mayWaitFor(Connection attempt) {
        return !keeper.isClosing()
                && (attempt.session().isIdle() || seemsOverloaded(attempt.route(), silent, reported));
    }

    /**
     * Returns whether load explains the silence of a follower better than a failure. Without its leader and two
     * followers, a cluster of up to six has no majority. A node that another one reports as the leader has just run.
     */
    static boolean seemsOverloaded(Route follower, @Nullable Route silent, String reported) {
        return silent != null && (reported.isEmpty() ? !silent.equals(follower) : reported.equals(follower.address()));
    }

    private boolean hasReachedFollower(Connection attempt) {
        return attempt.progress().step().compareTo(ConnectProgress.Step.HANDSHAKE) >= 0
                && !keeper.routes().isIndirect()
                && keeper.routes().toFollowers().contains(attempt.route());
    }
}
