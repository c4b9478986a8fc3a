// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockRelease;
import io.holdfast.protocol.v1.Request;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.fixture.RawStream;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.fixture.SecureNode;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.remote.TrialAccess;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that single callers cannot exhaust a node. */
@Timeout(180)
@Tag("long")
class AbuseIT {
    @TempDir
    private Path folder;

    private SecureNode start(SecurityConfig.Quotas quotas) throws IOException {
        SecureNode node = new SecureNode(folder, configs -> configs.quotas(quotas));
        TrialAccess.enable(node.root);
        return node;
    }

    private static void requireService(SecureNode node) throws Exception {
        try (RawStream stream = node.stream(node.login("app"))) {
            stream.open();
            assertThat(stream.call(Requests.openValue(1, "served")).hasDone()).isTrue();
        }
        assertThat(node.http(node.anonymous(), "GET", "/health/ready")).startsWith("200");
        assertThat(node.cluster.fatalErrors()).isEmpty();
    }

    @Test
    void silentConnections_areClosed_whileOthersAreServed() throws Exception {
        List<Socket> silent = new ArrayList<>();
        try (SecureNode node = start(SecurityConfig.Quotas.NONE)) {
            Map<Endpoint, Integer> counts =
                    Map.of(node.member.client(), 5_000, node.member.http(), 500, node.member.raft(), 200);
            for (Map.Entry<Endpoint, Integer> port : counts.entrySet()) {
                for (int i = 0; i < port.getValue(); i++) {
                    silent.add(new Socket(port.getKey().host(), port.getKey().port()));
                }
            }
            requireService(node);
            for (Socket socket : silent) {
                socket.setSoTimeout(60_000);
                assertThat(socket.getInputStream().readAllBytes())
                        .as("at most an alert of TLS")
                        .hasSizeLessThan(100);
            }
            requireService(node);
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "3, 0, 0, 0, limits.connections-per-address",
        "0, 2, 0, 0, limits.connections-per-user",
        "0, 0, 2, 0, limits.sessions-per-address",
        "0, 0, 0, 2, limits.sessions-per-user"
    })
    void thirdClient_getsTheNameOfItsLimit_untilAnotherOneLeaves(int a, int b, int c, int d, String limit)
            throws Exception {
        try (SecureNode node = start(new SecurityConfig.Quotas(a, b, c, d, 0, 0)); // root has one connection
                RawStream first = node.stream(node.login("app"))) {
            first.open();
            try (RawStream second = node.stream(node.login("app"))) {
                second.open();
                assertThat(attempt(node)).contains(limit);
                second.closeSession();
                assertThat(second.next().hasSessionEnded()).isTrue();
            }
            eventually(
                    "there is room again",
                    SecureNode.PATIENCE,
                    () -> attempt(node).isEmpty());
        }
    }

    /** Returns why a new session is refused; empty if it is opened. */
    private static String attempt(SecureNode node) {
        try (RawStream stream = node.stream(node.login("app"))) {
            stream.send(RawStream.hello());
            return stream.next().getRefused().getDetail();
        } catch (RawStream.StreamEndedException e) {
            return e.getMessage();
        }
    }

    @Test
    void requestsAboveTheRate_areRefused_butReleasesAreNot() throws Exception {
        try (SecureNode node = start(new SecurityConfig.Quotas(0, 0, 0, 0, 5, 0));
                RawStream stream = node.stream(node.login("app"))) {
            stream.open();
            long lock = stream.call(Requests.openLock(1, "lock"))
                    .getDone()
                    .getOpened()
                    .getObject();
            stream.call(Requests.acquire(2, lock));
            List<Request> burst = new ArrayList<>();
            LongStream.range(3, 500)
                    .forEach(sequence -> burst.add(Requests.request(Requests.openValue(sequence, "v"))));
            LongStream.range(1_000, 1_100).forEach(id -> burst.add(Requests.request(Requests.value(id, lock))));
            burst.add(Requests.request(Command.newBuilder()
                    .setSequence(500)
                    .setLock(LockCommand.newBuilder().setObject(lock).setRelease(LockRelease.getDefaultInstance()))
                    .build()));
            stream.send(burst.toArray(Request[]::new));

            assertThat(stream.outcome(500).hasDone()).isTrue();
            assertThat(LongStream.range(3, 500)
                            .mapToObj(sequence ->
                                    stream.outcome(sequence).getRefused().getBound()))
                    .contains("", "limits.requests-per-second");
            assertThat(LongStream.range(1_000, 1_100)
                            .mapToObj(id -> stream.answer(id).getRefused().getBound()))
                    .contains("limits.requests-per-second");
            requireService(node);
        }
    }

    @Test
    void largeHeadersAndUnauthenticatedData_areRefused() throws Exception {
        try (SecureNode node = start(SecurityConfig.Quotas.NONE);
                RawStream large = node.stream(node.anonymous())) {
            AdminLogin longHeader = node.anonymous().with("Bearer " + "x".repeat(9_000));
            assertThat(node.http(longHeader, "GET", "/metrics")).startsWith("431");
            try (RawStream stream = node.stream(longHeader)) {
                assertThatThrownBy(stream::open).isInstanceOf(RawStream.StreamEndedException.class);
            }
            large.send(RawStream.hello().setHost("x".repeat(2 << 20)));
            assertThatThrownBy(large::next).isInstanceOf(RawStream.StreamEndedException.class);
            assertThat(node.http(node.login("app"), "GET", "/metrics"))
                    .contains("holdfast_limit_refused_total{limit=\"unauthenticated-bytes\"}");
            requireService(node);
        }
    }
}
