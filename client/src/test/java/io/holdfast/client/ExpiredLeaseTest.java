// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A program sees the end of the lease before the session thread, whose next check replaces the session. */
@Timeout(60)
class ExpiredLeaseTest {
    private final AtomicLong ahead = new AtomicLong();

    private HoldfastClient connect(FakeCluster cluster) {
        return cluster.client()
                .clock(() -> System.nanoTime() + ahead.get())
                .connectTimeout(Duration.ofHours(1))
                .connect();
    }

    private void expire(HoldfastClient client) {
        ahead.addAndGet(Duration.ofMinutes(1).toNanos());
        assertThat(client.state()).isEqualTo(ConnectionState.LOST);
    }

    @Test
    void call_afterTheStateWasLost_usesTheNextSession() {
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = connect(cluster)) {
            SharedValue<Long> counter = client.value("counter", Typecode.INT64, 0L);
            for (long round = 1; round <= 3; round++) {
                long lost = client.sessionId();
                cluster.lead(-1); // so that the state stays LOST
                expire(client);

                CompletableFuture<Long> sum = counter.addAndGetAsync(1L);
                assertThat(client.sessionId()).isZero();
                cluster.lead(0);

                assertThat(sum.join()).isEqualTo(round);
                assertThat(client.sessionId()).isGreaterThan(lost);
            }
        }
    }

    @Test
    void close_failsTheCallsThatWaitForTheNextSession() {
        try (FakeCluster cluster = new FakeCluster(1)) {
            CompletableFuture<Long> sum;
            try (HoldfastClient client = connect(cluster)) {
                SharedValue<Long> counter = client.value("counter", Typecode.INT64, 0L);
                cluster.lead(-1);
                expire(client);
                sum = counter.addAndGetAsync(1L);
            }

            assertThat(sum)
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableThat()
                    .withCauseInstanceOf(ClientClosedException.class);
        }
    }
}
