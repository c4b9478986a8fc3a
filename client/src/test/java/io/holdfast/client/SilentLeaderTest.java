// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A silent leader may only be slow. The end of its connection would begin the grace period of the session. */
@Timeout(60)
class SilentLeaderTest {
    private final FakeCluster cluster = new FakeCluster(3);
    private HoldfastClient client;

    @BeforeEach
    void leaveTheLeader() throws InterruptedException {
        cluster.ttlMillis = 60_000;
        client = cluster.client().connect();
        cluster.await(() -> cluster.keepAliveStreams() == 1);
        cluster.freeze(0);
        cluster.await(() -> cluster.keepAliveStreams() == 0);
        int hellos = cluster.hellos();
        cluster.await(() -> cluster.hellos() >= hellos + 2);
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void connection_staysOpen_untilAnotherNodeHasTheSession() {
        assertThat(cluster.sessionStreams()).isEqualTo(1);

        cluster.lead(1);

        await().until(() -> cluster.keepAliveStreams() == 1 && cluster.sessionStreams() == 1);
    }

    @Test
    void connection_ends_ifTheNextOneIsRefusedAtALimit() {
        assertThat(cluster.sessionStreams()).isEqualTo(1);

        cluster.refuseHellos(1, "The user has reached the limit of 1 (limits.connections-per-user).", true);

        await().until(() -> cluster.sessionStreams() == 0);
    }

    @Test
    void connection_ends_ifItsNodeEndsTheNextOne() {
        assertThat(cluster.sessionStreams()).isEqualTo(1);

        cluster.endNewStreams(0);

        await().until(() -> cluster.sessionStreams() == 0);
    }

    @Test
    void connection_endsWithTheClient() {
        assertThat(cluster.sessionStreams()).isEqualTo(1);

        client.close();

        await().until(() -> cluster.sessionStreams() == 0);
    }
}
