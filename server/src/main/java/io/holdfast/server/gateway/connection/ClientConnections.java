// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.connection;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.access.Quota;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.tls.PortTls;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the TCP connections of the client port, and gives each call its connection and its credentials.
 *
 * <p>Safe for any thread.
 */
public final class ClientConnections implements ServerInterceptor {
    /** Name of the limit of the node's TCP connections, in its metrics. */
    public static final String LIMIT = "tcp-connections";

    static final String ADDRESS_LIMIT = "limits.connections-per-address";

    /** Number of connections above the quota of an address that stay open until they have received their refusal. */
    private static final int REFUSED_POLITELY = 16;

    private static final Context.Key<Origin> ORIGIN = Context.key("holdfast-origin");

    private final ConcurrentHashMap<SocketAddress, ClientConnection> open = new ConcurrentHashMap<>();
    private final Quota ofAddresses;
    private final Quota ofUsers;
    private final ConnectionReserve reserve;
    private final BooleanSupplier needsCredentials;
    private final SecondConnections secondConnections;

    /** Connection and credentials of a call, and the rules for the second connections of its port. */
    public record Origin(ClientConnection connection, Credentials credentials, SecondConnections secondConnections) {}

    /** Creates the registry of a node. */
    public ClientConnections(
            SecurityConfig.Quotas quotas,
            ConnectionReserve reserve,
            LimitMetrics metrics,
            BooleanSupplier needsCredentials) {
        this.reserve = reserve;
        this.ofAddresses = new Quota(ADDRESS_LIMIT, quotas.connectionsPerAddress(), metrics);
        this.ofUsers = new Quota("limits.connections-per-user", quotas.connectionsPerUser(), metrics);
        this.needsCredentials = needsCredentials;
        this.secondConnections = new SecondConnections(reserve, this::reserve, open::size, ofAddresses, metrics);
    }

    SecondConnections secondConnections() {
        return secondConnections;
    }

    /** Returns the number of connections that the node accepts above its limit. Without users, there are no shares. */
    public int reserve() {
        return needsCredentials.getAsBoolean() ? reserve.size() : 0;
    }

    /**
     * Registers an accepted connection. Returns null if the caller must close it at once.
     *
     * @param peer the address of the client's side
     * @param sockets the number of sockets of the client port before this one, including the outgoing ones of relays
     * @param close closes the connection some moments later; it must not block, and any thread may run it
     */
    public @Nullable ClientConnection accepted(SocketAddress peer, int sockets, Runnable close) {
        String address = PortTls.addressOf(peer);
        ClientConnection connection = new ClientConnection(
                address, close, ofUsers, reserve, secondConnections, reserve() > 0 && reserve.isNeeded(sockets));
        int excess = ofAddresses.take(address);
        if (excess > 0) {
            connection.refuseCalls("The address " + ofAddresses.refuse(address));
        }
        if (excess > REFUSED_POLITELY) {
            ofAddresses.release(address);
            return null;
        }
        open.put(peer, connection);
        return connection;
    }

    /** Removes a closed connection. */
    public void closed(SocketAddress peer, ClientConnection connection) {
        open.remove(peer, connection);
        ofAddresses.release(connection.address());
        connection.closed();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        SocketAddress peer = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        ClientConnection connection = peer == null ? null : open.get(peer);
        if (connection == null) {
            return refuse(call, Status.UNAVAILABLE.withDescription("The connection is closed."));
        }
        String refusal = connection.beginCall();
        if (refusal != null) {
            connection.close();
            return refuse(call, Status.RESOURCE_EXHAUSTED.withDescription(refusal));
        }
        if (!connection.isTrusted() && !needsCredentials.getAsBoolean()) {
            connection.trust();
        }
        Credentials credentials = new Credentials(
                Objects.requireNonNullElse(headers.get(Credentials.HEADER), ""),
                connection.certificate(),
                connection.address());
        Context context = Context.current().withValue(ORIGIN, new Origin(connection, credentials, secondConnections));
        return Contexts.interceptCall(context, call, headers, next);
    }

    private static <Q, R> ServerCall.Listener<Q> refuse(ServerCall<Q, R> call, Status status) {
        call.close(status, new Metadata());
        return new ServerCall.Listener<>() {};
    }

    /** Returns the origin of the call that this thread starts; null if the call has no TCP connection. */
    public static @Nullable Origin ofThisCall() {
        return ORIGIN.get();
    }
}
