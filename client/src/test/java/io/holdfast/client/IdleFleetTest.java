// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules that keep the load of many idle clients low. */
@Tag("slow")
@Timeout(60)
class IdleFleetTest {
    /** A third of this TTL outlasts the test. */
    private static final int LONG_TTL = 300_000;

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private FakeCluster cluster = new FakeCluster(3);
    private HoldfastClient client;

    private void rest(int restMillis, int ttlMillis) throws InterruptedException {
        cluster.ttlMillis = ttlMillis;
        cluster.announcesNotices = true;
        client = cluster.client().clientName("idle-fleet").connect();
        cluster.await(() -> cluster.keepAlivesOnStreams() > 1);
        cluster.restMillis = restMillis;
        await().atMost(PATIENCE).until(() -> cluster.keepAliveStreams() == 0);
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private void waitForASlowSuccessor() throws InterruptedException {
        rest(LONG_TTL / 3, LONG_TTL);
        await().pollDelay(Duration.ofSeconds(1)).until(() -> true); // only then does a client try its leader again
        int hellos = cluster.hellos();
        cluster.lead(2);
        cluster.freeze(1);
        cluster.kill(0);
        await().during(Duration.ofSeconds(2)).until(() -> cluster.hellos() == hellos);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void idleClient_waitsForASlowSuccessor_untilItIsUsed(boolean isCall) throws InterruptedException {
        waitForASlowSuccessor();
        int hellos = cluster.hellos();

        if (isCall) {
            assertThat(client.event("event").isSet()).isFalse();
        } else {
            await().atMost(PATIENCE)
                    .until(() -> client.state() == ConnectionState.CONNECTED && cluster.hellos() > hellos);
        }
    }

    @Test
    void close_endsTheWaitForASlowSuccessor_andReachesTheLeader() throws InterruptedException {
        waitForASlowSuccessor();

        client.close();

        assertThat(cluster.openSessions()).isZero();
    }

    /** A long wait at each frozen follower would outlast the TTL. */
    @Test
    void idleClient_waitsLongForOneFollowerOnly() throws InterruptedException {
        cluster.close();
        cluster = new FakeCluster(6);
        rest(3_000, 15_000);
        awaitKeepAlive();
        long session = client.sessionId();
        int hellos = cluster.hellos();
        IntStream.range(1, 5).forEach(cluster::freeze);
        cluster.lead(5);
        cluster.kill(0);

        await().atMost(PATIENCE).until(() -> cluster.hellos() > hellos);

        assertThat(client.sessionId()).isEqualTo(session);
    }

    @Test
    void idleClient_doesNotWaitForAFollower_whileItsLeaderMayRun() throws InterruptedException {
        rest(1_000, LONG_TTL);
        int hellos = cluster.hellos();
        cluster.freeze(1);
        cluster.ignoreKeepAlives(true);

        await().atMost(PATIENCE).until(() -> cluster.hellos() > hellos);
    }

    /** The TTL is shorter than a rest, so a client that sleeps through the missing answer loses its session. */
    @Test
    void idleClient_leavesASilentLeaderInTime_withOneConnection() throws InterruptedException {
        rest(5_000, 4_900);
        long session = client.sessionId();
        int hellos = cluster.hellos();
        cluster.freeze(0);
        cluster.lead(1);

        awaitKeepAlive();

        assertThat(client.sessionId()).isEqualTo(session);
        assertThat(cluster.hellos()).isEqualTo(hellos + 1);
    }

    @Test
    void sessionThread_wakesOnceForEachRest() throws InterruptedException {
        rest(1_000, LONG_TTL);

        await().atMost(PATIENCE).until(() -> {
            awaitKeepAlive();
            long before = sleeps();
            for (int rest = 0; rest < 3; rest++) {
                awaitKeepAlive();
            }
            return sleeps() - before <= 4; // the first count may precede a sleep
        });
    }

    private void awaitKeepAlive() {
        long sent = cluster.keepAlivesOnSessions();
        await().atMost(PATIENCE).until(() -> cluster.keepAlivesOnSessions() > sent);
    }

    private static long sleeps() {
        return Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .filter(thread -> thread.getThreadName().startsWith("holdfast-session-idle-fleet"))
                .findFirst()
                .orElseThrow()
                .getWaitedCount();
    }
}
