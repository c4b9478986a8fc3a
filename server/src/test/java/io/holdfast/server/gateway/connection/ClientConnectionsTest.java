// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.access.Login;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.metrics.LimitMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;

class ClientConnectionsTest {
    private static final int LIMIT = 8;

    private final ClientConnections connections = new ClientConnections(
            SecurityConfig.Quotas.NONE,
            new ConnectionReserve(LIMIT, 2),
            new LimitMetrics(new SimpleMeterRegistry()),
            () -> true);
    private int port;

    /** Returns the refusal of a new connection of the user; null if there is none. */
    private String connect(String user, int sockets) {
        return accept(sockets).loggedIn(new Login(1, user, "127.0.0.1", policy -> true));
    }

    private ClientConnection accept(int sockets) {
        return connections.accepted(new InetSocketAddress(InetAddress.getLoopbackAddress(), ++port), sockets, () -> {});
    }

    @Test
    void keepAlives_leaveRoomForSessionsWithoutAConnection_unlessTheyUseTheReserve() {
        accept(0);
        ClientConnection second = accept(1);

        assertThat(connections.refuseKeepAlives(second, LIMIT - 2)).isNull();
        assertThat(connections.refuseKeepAlives(second, LIMIT - 1)).contains("limits.connections,");
        assertThat(connections.refuseKeepAlives(accept(LIMIT), LIMIT)).isNull();
    }

    @Test
    void keepAlives_leaveRoomInTheQuotaOfTheirAddress() {
        ClientConnections limited = new ClientConnections(
                new SecurityConfig.Quotas(3, 0, 0, 0, 0, 0),
                new ConnectionReserve(LIMIT, 0),
                new LimitMetrics(new SimpleMeterRegistry()),
                () -> false);
        limited.accepted(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), 0, () -> {});
        ClientConnection second =
                limited.accepted(new InetSocketAddress(InetAddress.getLoopbackAddress(), 2), 1, () -> {});

        assertThat(limited.refuseKeepAlives(second, 1)).isNull();
        assertThat(limited.refuseKeepAlives(second, 2)).contains("limits.connections-per-address");
    }

    @Test
    void keepAlives_leaveOneConnectionIn64() {
        ConnectionReserve large = new ConnectionReserve(6_400, 0);

        assertThat(large.leavesSpare(6_300)).isTrue();
        assertThat(large.leavesSpare(6_301)).isFalse();
    }

    @Test
    void userWithItsShare_staysOutOfTheReserve_whenRelaysFillTheLimit() {
        assertThat(connect("ann", 0)).isNull();
        assertThat(connect("ann", 1)).isNull();
        assertThat(connect("ann", LIMIT - 1)).isNull();

        assertThat(connect("ann", LIMIT)).contains("has its share");
        assertThat(connect("bob", LIMIT)).isNull();
    }
}
