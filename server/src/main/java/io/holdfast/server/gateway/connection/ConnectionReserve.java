// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.connection;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.holdfast.server.access.UserShares;
import org.jspecify.annotations.Nullable;

/**
 * TCP connections above the limit of a node, for users that have less than their share. The user of a connection is
 * unknown when the node accepts it, so a connection in the reserve is checked at its login. Safe for any thread.
 */
public final class ConnectionReserve {
    /** Least share, and least size of the reserve. */
    public static final int CONNECTIONS_OF_A_CLIENT = 2;

    private final int limit;
    private final int size;
    private final Multiset<String> users = HashMultiset.create();

    /**
     * Creates the reserve of a node.
     *
     * @param limit number of connections that anyone may use
     * @param size number of further connections
     */
    public ConnectionReserve(int limit, int size) {
        this.limit = limit;
        this.size = size;
    }

    int size() {
        return size;
    }

    /** Returns whether a new connection is in the reserve, if that many sockets are open before it. */
    boolean isNeeded(int open) {
        return open >= limit;
    }

    int limit() {
        return limit;
    }

    /** Returns whether a user may not use the reserve. */
    synchronized boolean hasShare(String user) {
        return users.count(user) >= Math.max(CONNECTIONS_OF_A_CLIENT, UserShares.share(limit));
    }

    /** Counts a connection for a user, or returns why the user may not have it. */
    synchronized @Nullable String take(String user, boolean isInReserve) {
        if (isInReserve && hasShare(user)) {
            return "This node has reached its limit of " + limit + " TCP connections (limits.connections), and the user"
                    + " has its share of them. Close unused clients, or raise the limit on all nodes.";
        }
        users.add(user);
        return null;
    }

    synchronized void release(String user) {
        users.remove(user);
    }
}
