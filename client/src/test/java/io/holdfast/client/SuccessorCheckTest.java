// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The test sets the clock of the client, so the leader is silent for too short a time to leave it. */
@Timeout(60)
class SuccessorCheckTest {
    private static final long SUSPICIOUS_NANOS = Duration.ofMillis(800).toNanos();

    private final AtomicLong now = new AtomicLong();

    /** Returns 0 to the thread of the transport, so that a late answer does not end the silence. */
    private long time() {
        return Thread.currentThread().getName().startsWith("holdfast-io") ? 0 : now.get();
    }

    private HoldfastClient connect(FakeCluster cluster) throws InterruptedException {
        HoldfastClient client = cluster.client().clock(this::time).connect();
        cluster.await(() -> cluster.keepAlivesOnStreams() > 0);
        return client;
    }

    /** Silences the leader. Returns the number of Hellos until then. */
    private int freezeLeader(FakeCluster cluster, HoldfastClient client) {
        client.value("counter", Typecode.INT64, 0L);
        cluster.freeze(0);
        return cluster.hellos();
    }

    @Test
    void silentLeader_isLeft_asSoonAsAnotherNodeLeads() throws InterruptedException {
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = connect(cluster)) {
            freezeLeader(cluster, client);
            cluster.lead(2);
            now.set(SUSPICIOUS_NANOS);
            assertThat(client.value("counter", Typecode.INT64, 0L).addAndGet(1L))
                    .isEqualTo(1);
            assertThat(cluster.openSessions()).isEqualTo(1);
        }
    }

    @Test
    void silentLeader_isLeft_afterTheFirstHintOfAFollower() throws InterruptedException {
        try (FakeCluster cluster = new FakeCluster(3)) {
            cluster.hide(2);
            try (HoldfastClient client = connect(cluster)) {
                int hellos = freezeLeader(cluster, client);
                long keepAlives = cluster.keepAlivesOnStreams();
                cluster.lead(2);

                now.set(SUSPICIOUS_NANOS);

                cluster.await(() -> cluster.keepAlivesOnStreams() > keepAlives); // only the successor counts them
                assertThat(cluster.hellos() - hellos)
                        .as("one for the follower, one for the successor")
                        .isEqualTo(2);
            }
        }
    }

    @Test
    void silentLeader_keepsItsConnections_whileTheOthersFollowIt() throws InterruptedException {
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = connect(cluster)) {
            int hellos = freezeLeader(cluster, client);
            now.set(SUSPICIOUS_NANOS);
            cluster.await(() -> cluster.hellos() >= hellos + 3);
            assertThat(cluster.keepAliveStreams()).isEqualTo(1);
        }
    }
}
