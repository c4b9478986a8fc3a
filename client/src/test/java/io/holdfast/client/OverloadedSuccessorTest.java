// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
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

    /** This time allows several short attempts. */
    private static final Duration WAIT = Duration.ofSeconds(3);

    /** Two attempts, and two more if the failed leader has still accepted a connection. */
    private static final int MOST_ATTEMPTS = 4;

    private final FakeCluster cluster = new FakeCluster(3);
    private HoldfastClient client;

    @BeforeEach
    void connect() {
        cluster.ttlMillis = 300_000; // a third of it outlasts the test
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

    /** Waits until the attempts at the silent nodes have stopped, and returns their number. */
    private int attemptsUntilALongOne() {
        await().atMost(PATIENCE).until(() -> {
            int before = ignoredHellos();
            await().pollDelay(WAIT).until(() -> true);
            return before > 0 && ignoredHellos() == before;
        });
        return ignoredHellos();
    }

    private int ignoredHellos() {
        return cluster.ignoredHellos(1) + cluster.ignoredHellos(2);
    }

    @Test
    void client_waitsForTheSecondSilentFollower() {
        cluster.freeze(2);
        cluster.kill(0);

        assertThat(attemptsUntilALongOne()).isLessThanOrEqualTo(MOST_ATTEMPTS);
    }

    @Test
    void client_waitsForASilentNode_thatAnotherReportsAsTheLeader() {
        cluster.lead(1);
        cluster.kill(0);

        assertThat(attemptsUntilALongOne()).isLessThanOrEqualTo(MOST_ATTEMPTS);
    }

    @Test
    void client_doesNotWaitForTheOnlySilentFollower() {
        cluster.kill(0); // the other follower still reports this leader

        await().atMost(PATIENCE).until(() -> cluster.ignoredHellos(1) >= 3);
        cluster.lead(2);

        assertThat(client.event("event").isSet()).isFalse();
    }
}
