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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a client whose leader still expects other sessions. */
@Tag("slow")
@Timeout(60)
class DeferralTest {
    /** This time outlasts the test. */
    private static final int LONG = 300_000;

    private static final byte[] LARGE = new byte[20_000];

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
    void checksAndSecondConnection_beginWhenTheDeferralEnds() {
        connect(1_500);
        register();

        await().atMost(Duration.ofSeconds(30))
                .until(() -> cluster.queries.get() > 1 && cluster.keepAlivesOnStreams() > 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeValue_opensTheSecondConnection(boolean isResult) {
        connect(LONG);
        var values = client.dict("values", String.class, byte[].class);
        if (isResult) {
            try (HoldfastClient writer = cluster.client().connect()) {
                writer.dict("values", String.class, byte[].class).put("key", LARGE);
            }
            await().until(() -> cluster.keepAliveStreams() == 0);
            assertThat(values.get("key")).isEqualTo(LARGE);
        } else {
            values.put("key", LARGE);
        }

        await().atMost(Duration.ofSeconds(30)).until(() -> cluster.keepAliveStreams() == 1);
    }
}
