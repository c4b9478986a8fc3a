// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.Route;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The last connection to a leader, while the client searches for the next one. It stays open, because its end would
 * begin the grace period, which a slow search could miss.
 *
 * <p>A silent leader may only be slow, or the network may be. A new connection needs several round trips then, and the
 * former one needs none. So the client returns to it if it answers. This class belongs to the session thread and is
 * not thread-safe.
 */
final class FormerConnection {
    /** Time that a search waits instead of an attempt. The attempt would take as long, so no failover is slower. */
    static final long WAIT_MILLIS = 500;

    private static final long MOST_SPARED_NANOS = TimeUnit.SECONDS.toNanos(5);

    private @Nullable Connection connection;
    private boolean awaitsAnswer;

    /** True if the last answer of another node has named this leader. The network then works up to the cluster. */
    private boolean isReported;

    /** True if an abandoned attempt has sent {@code Hello}. If the leader accepts that, the grace period begins. */
    private boolean mayBeReplaced;

    // Ends of the times without attempts at this leader; null before the first.
    private @Nullable Long directSparedUntil;
    private @Nullable Long relaysSparedUntil;

    /**
     * Takes a connection that the client has left.
     *
     * @param isSilent whether silence of the node or the connection was the only reason, so that the client may return
     */
    void keep(Connection left, boolean isSilent) {
        connection = left;
        awaitsAnswer = isSilent;
        isReported = false;
        mayBeReplaced = false;
        directSparedUntil = null;
        relaysSparedUntil = null;
        if (isSilent) {
            left.keepFrames();
        } else {
            left.mute();
        }
    }

    /** Returns the connection if the client may return to it, and otherwise null. */
    @Nullable
    Connection silent() {
        return awaitsAnswer ? connection : null;
    }

    /** Removes and returns the connection if the client may return to it, and it has answered; otherwise null. */
    @Nullable
    Connection takeIfAnswered() {
        Connection silent = silent();
        if (silent == null || !silent.hasKeptAnswer()) {
            return null;
        }
        Session session = silent.session();
        if (session.state() == SessionState.LOST || session.sendingFault() != null) {
            return null;
        }
        connection = null;
        return silent;
    }

    /** Handles the leader's name in another node's answer; empty if it knows none. A new one excludes a return. */
    void reported(String leader, ClusterRoutes routes) {
        isReported = leader.equals(routes.leader()) && !routes.isIndirect();
        if (connection != null && routes.isReplacedBy(leader)) {
            awaitsAnswer = false;
            connection.mute();
        }
    }

    /**
     * Handles an attempt without an answer. If the leader has accepted its TCP connection, it is slow on new
     * connections too, and further attempts would only add to its load. The former connection may still be dead, so a
     * third of the lease remains for them.
     */
    void attemptTimedOut(Connection attempt, long now) {
        Lease lease = attempt.session().lease();
        if (attempt.progress().step() == ConnectProgress.Step.OPEN) {
            mayBeReplaced |= isTo(attempt.route());
        }
        if (lease == null || !wasAccepted(attempt) || !isReportedAt(attempt.route())) {
            return;
        }
        long until = now + Math.min(MOST_SPARED_NANOS, lease.nanosLeft(now) / 3 * 2);
        if (!attempt.route().isRelayed()) {
            directSparedUntil = until; // a relay still gets an attempt, because a proxy may have accepted this one
        } else if (directSparedUntil != null) {
            relaysSparedUntil = until;
        }
    }

    /** Returns whether the client waits for the former connection instead of an attempt on that route. */
    boolean spares(Route route, long now) {
        Long until = route.isRelayed() ? relaysSparedUntil : directSparedUntil;
        return !mayBeReplaced && until != null && now - until < 0 && isReportedAt(route);
    }

    private boolean isReportedAt(Route route) {
        return isReported && isTo(route);
    }

    private boolean isTo(Route route) {
        Connection silent = silent();
        return silent != null && !silent.hasEnded() && silent.route().address().equals(route.address());
    }

    private static boolean wasAccepted(Connection attempt) {
        return attempt.progress().step().compareTo(ConnectProgress.Step.HANDSHAKE) >= 0;
    }

    /** Handles the failure of an attempt. A node at a limit ends new connections, and counts the former one too. */
    void attemptFailed(Connection attempt) {
        Route route = attempt.route();
        if (connection != null
                && (connection.route().equals(route)
                        || (wasAccepted(attempt) && connection.route().address().equals(route.address())))) {
            makeRoom();
        }
    }

    /** Closes the connection for the next one, unless the client is about to return to it. */
    void makeRoom() {
        Connection silent = silent();
        if (silent == null || !silent.hasKeptAnswer()) {
            close("The next connection needs its place");
        }
    }

    /** Closes the connection, if there is one. */
    void close(String why) {
        Connection left = connection;
        connection = null;
        if (left != null) {
            left.abandon(why);
        }
    }
}
