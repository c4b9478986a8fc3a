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
        return connections
                .accepted(new InetSocketAddress(InetAddress.getLoopbackAddress(), ++port), sockets, () -> {})
                .loggedIn(new Login(1, user, "127.0.0.1", policy -> true));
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
