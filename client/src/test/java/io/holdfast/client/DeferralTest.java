// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.client.dict.Registration;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a client whose leader still expects other sessions. */
@Tag("slow")
@Timeout(60)
class DeferralTest {
    /** This time outlasts the test. */
    private static final int LONG = 300_000;

    private final FakeCluster cluster = new FakeCluster(1);
    private HoldfastClient client;

    private void connect(int deferMillis) {
        cluster.ttlMillis = LONG;
        cluster.deferMillis = deferMillis;
        client = cluster.client().connect();
    }

    private Registration register() {
        return client.dict("fleet", String.class, String.class).register("key", "value");
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void registeredClient_sendsOnlyKeepAlives_overOneConnection() throws InterruptedException {
        connect(LONG);
        Registration registration = register();
        long sent = cluster.keepAlivesOnSessions();

        cluster.await(() -> cluster.keepAlivesOnSessions() > sent + 4);

        assertThat(cluster.queries).hasValue(0);
        assertThat(cluster.keepAlivesOnStreams()).isZero();
        assertThat(registration.isRegistered()).isTrue();
    }

    @Test
    void checksAndSecondConnection_followTheDeferral() {
        connect(1_500);
        register();

        await().atMost(Duration.ofSeconds(30))
                .until(() -> cluster.queries.get() > 1 && cluster.keepAlivesOnStreams() > 0);
    }

    @Test
    void lateKeepAlive_opensTheSecondConnection_onlyDuringACall() {
        connect(LONG);
        var event = client.event("event");
        event.set();
        cluster.ignoreKeepAlives(true);
        await().during(Duration.ofSeconds(2)).until(() -> cluster.keepAliveStreams() == 0);

        cluster.mute();
        var _ = event.clearAsync();

        await().atMost(Duration.ofSeconds(30)).until(() -> cluster.keepAliveStreams() == 1);
    }
}
