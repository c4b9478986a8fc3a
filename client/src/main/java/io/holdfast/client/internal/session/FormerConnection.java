// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.Route;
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
    private @Nullable Connection connection;
    private boolean awaitsAnswer;

    /**
     * Takes a connection that the client has left.
     *
     * @param isSilent whether silence of the node or the connection was the only reason, so that the client may return
     */
    void keep(Connection left, boolean isSilent) {
        connection = left;
        awaitsAnswer = isSilent;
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

    /** Excludes a return. The connection stays open. */
    void giveUp() {
        awaitsAnswer = false;
        if (connection != null) {
            connection.mute();
        }
    }

    /** Handles the failure of an attempt. A node at a limit ends new connections, and counts the former one too. */
    void attemptFailed(Connection attempt) {
        Route route = attempt.route();
        boolean wasAccepted = attempt.progress().step().compareTo(ConnectProgress.Step.HANDSHAKE) >= 0;
        if (connection != null
                && (connection.route().equals(route)
                        || (wasAccepted && connection.route().address().equals(route.address())))) {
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
