// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the attempts of a session that never rests, after its leader has failed. The first follower is silent. */
@Tag("slow")
@Timeout(60)
class OverloadedSuccessorTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** Time between the limit of 500 ms, or of 1 s in the second round, and the longer one of 3 s. */
    private static final Duration LONG = Duration.ofSeconds(2);

    /** Two attempts, and two more if the failed leader has still accepted a connection. */
    private static final int MOST_ATTEMPTS = 4;

    private final FakeCluster cluster = new FakeCluster(3);
    private HoldfastClient client;

    @BeforeEach
    void connect() {
        cluster.ttlMillis = 300_000;
        client = cluster.client().connect();
        await().pollDelay(Duration.ofSeconds(1)).until(() -> true); // only then does a client try its leader again
        cluster.freeze(1);
    }

    @AfterEach
    void close() {
        cluster.kill(1);
        client.close();
        cluster.close();
    }

    /** Waits for a long attempt at a silent node, and returns the number of attempts at those nodes so far. */
    private int attemptsUntilALongOne() {
        AtomicInteger attempts = new AtomicInteger();
        await().atMost(PATIENCE)
                .during(LONG)
                .until(() -> attempts.getAndSet(ignoredHellos()) == attempts.get() && attempts.get() > 0);
        return attempts.get();
    }

    private int ignoredHellos() {
        return cluster.ignoredHellos(1) + cluster.ignoredHellos(2);
    }

    @Test
    void client_waitsForTheSecondSilentFollower_forABoundedTime() {
        cluster.freeze(2);
        cluster.kill(0);

        int attempts = attemptsUntilALongOne();

        assertThat(attempts).isLessThanOrEqualTo(MOST_ATTEMPTS);
        await().atMost(PATIENCE).until(() -> ignoredHellos() > attempts);
    }

    @Test
    void client_waitsForASilentNode_thatAnotherReportsAsTheLeader() {
        cluster.lead(1);
        cluster.kill(0);

        assertThat(attemptsUntilALongOne()).isLessThanOrEqualTo(MOST_ATTEMPTS);
    }
}
