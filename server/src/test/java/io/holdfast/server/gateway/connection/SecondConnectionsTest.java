// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.access.Login;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.metrics.LimitMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecondConnectionsTest {
    private ClientConnections connections;
    private SecondConnections rules;
    private int open;

    private void start(int limit, int reserve, int perAddress) {
        connections = new ClientConnections(
                new SecurityConfig.Quotas(perAddress, 0, 0, 0, 0, 0),
                new ConnectionReserve(limit, reserve),
                new LimitMetrics(new SimpleMeterRegistry()),
                () -> true);
        rules = connections.secondConnections();
    }

    private static InetSocketAddress peer(int number) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), number);
    }

    private ClientConnection accept() {
        return connections.accepted(peer(open), open++, () -> {});
    }

    private ClientConnection connect(String user) {
        ClientConnection connection = accept();
        assertThat(connection.loggedIn(new Login(1, user, "127.0.0.1", policy -> true)))
                .isNull();
        return connection;
    }

    @ParameterizedTest
    @CsvSource({"4, 4", "32, 28", "128, 120", "6400, 6300"})
    void newConnection_leavesRoomForSessionsWithoutOne_andSpareSockets(int limit, int usable) {
        start(limit, 0, 0);
        accept();
        ClientConnection second = accept();

        assertThat(rules.checkNew(second, "", usable - 2)).isNull();
        assertThat(rules.checkNew(second, "", usable - 1)).contains("limits.connections,");
    }

    @Test
    void newConnection_leavesRoomInTheQuotaOfItsAddress() {
        start(100, 0, 3);
        accept();
        ClientConnection second = accept();

        assertThat(rules.checkNew(second, "", 1)).isNull();
        assertThat(rules.checkNew(second, "", 2)).contains("limits.connections-per-address");
    }

    @Test
    void onlyAsManyConnectionsGiveWay_asHalfOfTheSpareSocketsNeed() {
        start(64, 0, 0);
        List<ClientConnection> all =
                Stream.generate(() -> connect("ann")).limit(63).toList();
        all.forEach(ClientConnection::trust);
        connections.closed(peer(62), all.get(62));

        assertThat(all)
                .filteredOn(each -> rules.checkAgain(each, "ann", 1) != null)
                .hasSize(3);
    }

    @Test
    void connectionsWithoutCredentials_displaceNone() {
        start(64, 0, 0);
        ClientConnection second = connect("ann");
        while (open < 64) {
            accept();
        }

        assertThat(rules.checkAgain(second, "ann", 0)).isNull();
    }

    @Test
    void userWithLessThanItsShare_keepsItsSecondConnection_inTheReserve() {
        start(64, 16, 0);
        List<ClientConnection> ofAnn =
                Stream.generate(() -> connect("ann")).limit(64).toList();
        connect("bob");
        ClientConnection ofBob = accept();

        assertThat(rules.checkNew(ofBob, "bob", 0)).isNull();
        assertThat(rules.checkAgain(ofBob, "bob", 0)).isNull();
        assertThat(rules.checkAgain(ofAnn.get(0), "ann", 0)).isNotNull();
    }
}
