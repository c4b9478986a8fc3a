// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.connection;

import io.holdfast.server.access.Quota;
import io.holdfast.server.metrics.LimitMetrics;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a client may have a second connection, for its keep-alives. A session works without that one, but is
 * lost without its first one. So second connections get only the sockets that no other connection needs.
 *
 * <p>Each method takes the name of the session's user, and the number of sessions that need a connection, as after a
 * failover. It returns the reason of a refusal, or null. Safe for any thread.
 */
public final class SecondConnections {
    private static final String NEEDED =
            "Send keep-alives over the session's stream. Other clients need the connections that are left by ";
    private static final String NODE_IS_FULL = NEEDED + "limits.connections, or by the node's file descriptors.";

    private final ConnectionReserve reserve;
    private final IntSupplier reserved;
    private final IntSupplier open;
    private final Quota ofAddresses;
    private final LimitMetrics metrics;

    /** Number of sockets for new clients and operators: 1 in 64, but at least 8 unless the limit is below 64. */
    private final int spare;

    /** Number of connections that may displace second ones. Callers without credentials must not do that. */
    private final AtomicInteger trusted = new AtomicInteger();

    /**
     * @param reserved returns the number of connections above the limit that are allowed now
     * @param open returns the number of open connections
     */
    SecondConnections(
            ConnectionReserve reserve,
            IntSupplier reserved,
            IntSupplier open,
            Quota ofAddresses,
            LimitMetrics metrics) {
        this.reserve = reserve;
        this.reserved = reserved;
        this.open = open;
        this.ofAddresses = ofAddresses;
        this.metrics = metrics;
        this.spare = Math.max(reserve.limit() / 64, Math.min(8, reserve.limit() / 8));
    }

    void countTrusted(int change) {
        trusted.addAndGet(change);
    }

    /** Checks a new connection. The sessions without a connection may all have its address. */
    public @Nullable String checkNew(ClientConnection connection, String user, int unconnected) {
        if (!fits(open.getAsInt() + unconnected + spare, user)) {
            return refuse(connection, ClientConnections.LIMIT, NODE_IS_FULL);
        }
        return ofAddresses.hasRoom(connection.address(), unconnected)
                ? null
                : refuse(connection, ClientConnections.ADDRESS_LIMIT, NEEDED + ClientConnections.ADDRESS_LIMIT + ".");
    }

    /** Checks a connection that is in use. It leaves only half of the spare sockets, so short calls displace none. */
    public @Nullable String checkAgain(ClientConnection connection, String user, int unconnected) {
        return fits(trusted.get() + unconnected + spare / 2, user)
                ? null
                : refuse(connection, ClientConnections.LIMIT, NODE_IS_FULL);
    }

    private boolean fits(int connections, String user) {
        int excess = connections - reserve.limit();
        return excess <= 0 || (excess <= reserved.getAsInt() && !reserve.hasShare(user));
    }

    private String refuse(ClientConnection connection, String limit, String reason) {
        connection.leaves();
        metrics.refused(limit);
        return reason;
    }
}
