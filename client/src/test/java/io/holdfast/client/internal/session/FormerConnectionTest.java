// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.Observers;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.Welcome;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks when a search spares a silent leader its attempts. The lease lasts from 0 to 10 s. */
class FormerConnectionTest {
    private static final Route DIRECT = Route.direct("leader:1");
    private static final Route RELAYED = new Route("leader:1", "follower:1");

    private final Session session = new Session(() -> 0, 1, Observers.NONE);
    private final Connection silent = connection(DIRECT, ConnectProgress.Step.OPEN);
    private final FormerConnection former = new FormerConnection();

    @BeforeEach
    void leaveTheLeader() {
        session.welcomed(Welcome.newBuilder().setTtlMillis(10_000).build(), 0);
        former.keep(silent, true);
        report("n0", DIRECT);
    }

    private Connection connection(Route route, ConnectProgress.Step step) {
        ConnectProgress progress = new ConnectProgress();
        progress.begin(step);
        return new Connection(route, null, progress, session, null, () -> 0);
    }

    private void report(String leader, Route ofSession) {
        former.reported(leader, new ClusterRoutes(List.of(), List.of(), "n0", ofSession, true, false));
    }

    private void timeOut(Route route, long now) {
        former.attemptTimedOut(connection(route, ConnectProgress.Step.HANDSHAKE), now);
    }

    @ParameterizedTest
    @CsvSource({"1, 6", "7, 9"})
    void pause_lastsAtMost5Seconds_andLeavesAThirdOfTheLease(long begin, long end) {
        timeOut(DIRECT, SECONDS.toNanos(begin));

        assertThat(former.spares(DIRECT, SECONDS.toNanos(end) - 1)).isTrue();
        assertThat(former.spares(DIRECT, SECONDS.toNanos(end))).isFalse();
        assertThat(former.spares(Route.direct("follower:1"), SECONDS.toNanos(begin)))
                .isFalse();
    }

    @Test
    void relays_getOneAttempt() {
        timeOut(DIRECT, 0);
        assertThat(former.spares(RELAYED, 1)).isFalse();

        timeOut(RELAYED, 1);

        assertThat(former.spares(new Route("leader:1", "other:1"), 2)).isTrue();
    }

    @Test
    void unreachableLeader_isNotSpared_norItsRelay() {
        former.attemptTimedOut(connection(DIRECT, ConnectProgress.Step.CONNECT), 0);
        timeOut(RELAYED, 0);

        assertThat(former.spares(DIRECT, 1)).isFalse();
        assertThat(former.spares(RELAYED, 1)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"no leader", "new leader", "end", "Hello", "next search"})
    void pause_endsEarly(String reason) {
        timeOut(DIRECT, 0);

        switch (reason) {
            case "no leader" -> report("", DIRECT);
            case "new leader" -> report("n1", DIRECT);
            case "end" -> silent.abandon("It broke");
            case "Hello" -> former.attemptTimedOut(connection(RELAYED, ConnectProgress.Step.OPEN), 0);
            default -> leaveTheLeader();
        }

        assertThat(former.spares(DIRECT, 1)).isFalse();
    }

    @Test
    void sessionThroughARelay_sparesNoRoute() {
        report("n0", RELAYED);
        timeOut(DIRECT, 0);

        assertThat(former.spares(DIRECT, 1)).isFalse();
    }
}
