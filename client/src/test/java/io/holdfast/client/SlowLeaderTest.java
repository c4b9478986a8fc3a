// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client leaves a silent leader. No node accepts a new connection, but the former one answers again. */
@Timeout(60)
class SlowLeaderTest {
    private final FakeCluster cluster = new FakeCluster(3);
    private HoldfastClient client;
    private SharedValue<Long> counter;

    @BeforeEach
    void connect() {
        cluster.ttlMillis = 300_000;
        cluster.graceMillis = 1_000;
        cluster.announcesNotices = true;
        client = cluster.client().connect();
        counter = client.value("counter", Typecode.INT64, 0L);
    }

    @AfterEach
    void close() {
        IntStream.range(0, 3).forEach(node -> cluster.refuseHellos(node, "", false));
        client.close();
        cluster.close();
    }

    /** Returns when the client has left, and tries the leader. A check for a successor tries only the other nodes. */
    private void fallSilent() throws InterruptedException {
        IntStream.range(1, 3).forEach(node -> cluster.refuseHellos(node, "The node is busy.", true));
        fallSilentAtTheLeader();
    }

    private void fallSilentAtTheLeader() throws InterruptedException {
        int before = cluster.hellosAt(0);
        cluster.refuseHellos(0, "The node is busy.", true);
        cluster.ignoreKeepAlives(true);
        cluster.await(() -> cluster.hellosAt(0) > before);
    }

    private void awaitTwoRounds() throws InterruptedException {
        int before = cluster.hellosAt(2);
        cluster.await(() -> cluster.hellosAt(2) >= before + 2);
    }

    @Test
    void client_returnsAfterAKeepAlive_andSendsNoCallMeanwhile() throws Exception {
        long session = client.sessionId();
        for (long round = 1; round <= 2; round++) {
            fallSilent();
            int received = cluster.received.size();
            CompletableFuture<Long> sum = counter.addAndGetAsync(1L);
            awaitTwoRounds();
            assertThat(cluster.received).hasSize(received);

            cluster.ignoreKeepAlives(false);

            assertThat(sum.get()).isEqualTo(round);
            await().until(() -> client.state() == ConnectionState.CONNECTED && cluster.keepAliveStreams() == 1);
        }
        assertThat(client.sessionId()).isEqualTo(session);
    }

    @Test
    void resultOnTheFormerConnection_reachesItsCaller_andNoCommandIsRepeated() throws Exception {
        CompletableFuture<String> polled = client.queue("q", String.class).pollAsync(Duration.ofSeconds(3));

        fallSilent();

        assertThat(polled.get()).isNull();
        assertThat(cluster.received).doesNotHaveDuplicates();
        assertThat(cluster.recalled).isEmpty();
    }

    @Test
    void client_doesNotReturn_afterTheReportOfAnotherLeader() throws Exception {
        fallSilent();
        cluster.lead(1);
        cluster.refuseHellos(2, "", false);
        awaitTwoRounds();
        CompletableFuture<Long> sum = counter.addAndGetAsync(1L);

        cluster.ignoreKeepAlives(false);

        await().during(Duration.ofSeconds(2)).until(() -> !sum.isDone());
        cluster.refuseHellos(1, "", false);
        assertThat(sum.get()).isEqualTo(1);
    }

    @Test
    void client_returnsToAConnectionThatSeemedDropped() throws Exception {
        cluster.await(() -> cluster.keepAliveStreams() == 1);
        int before = cluster.hellosAt(0);
        IntStream.range(0, 3).forEach(node -> cluster.refuseHellos(node, "The node is busy.", true));
        cluster.ignoresKeepAlivesOnSessions = true;
        cluster.await(() -> cluster.hellosAt(0) > before);

        cluster.ignoresKeepAlivesOnSessions = false;

        assertThat(counter.addAndGetAsync(1L).get()).isEqualTo(1);
    }

    /** Checks without pauses would be about 40. */
    @Test
    void leaderThatReportsItsDelay_causesFewChecksForASuccessor() throws Exception {
        cluster.confirmMillis = 2_000;
        cluster.sendNotices();
        assertThat(counter.addAndGet(1L)).isEqualTo(1);
        int before = cluster.hellos();

        fallSilentAtTheLeader();

        assertThat(cluster.hellos() - before).isBetween(2, 15);
    }

    /** After 24 failures, each attempt would wait 3 s for a silent node instead of 500 ms. */
    @Test
    void failuresOfAnEarlierSearch_doNotSlowTheNextOne() throws Exception {
        fallSilent();
        int hellos = cluster.hellos();
        cluster.await(() -> cluster.hellos() >= hellos + 24);
        cluster.ignoreKeepAlives(false);
        assertThat(counter.addAndGet(1L)).isEqualTo(1);

        IntStream.range(0, 3).forEach(cluster::freeze);

        await().atMost(Duration.ofSeconds(6)).until(() -> cluster.ignoredHellos(0) > 0);
    }
}
