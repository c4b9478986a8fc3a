// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.ClusterUnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LazyClientTest {
    @Test
    void refusedClient_failsItsCalls_andConnectsWhenTheCauseHasPassed() throws Exception {
        CompletableFuture<ConnectionState> first = new CompletableFuture<>();
        try (FakeCluster cluster = new FakeCluster(1)) {
            cluster.refuseHellos(0, "not yet", false);
            try (HoldfastClient client = cluster.client()
                    .connectTimeout(Duration.ofMillis(1))
                    .addListener((now, before) -> first.complete(now))
                    .connectLazily()) {
                cluster.await(() -> cluster.hellos() > 2);
                assertThat(client.state()).isEqualTo(ConnectionState.LOST);
                assertThatThrownBy(() -> client.event("e")).isInstanceOf(ClusterUnavailableException.class);

                cluster.refuseHellos(0, "", false);

                assertThat(first.get()).isNotEqualTo(ConnectionState.LOST);
                assertThat(client.event("e").isSet()).isFalse();
            }
        }
    }

    @Test
    void close_beforeTheFirstSession_endsTheWaitingCalls() {
        try (FakeCluster cluster = new FakeCluster(1)) {
            cluster.lead(-1);
            HoldfastClient client = cluster.client().connectLazily();
            CompletableFuture<Boolean> call = client.setTtlAsync("e", Duration.ofHours(1));

            client.close();

            assertThatThrownBy(call::join).hasCauseInstanceOf(ClientClosedException.class);
        }
    }
}
