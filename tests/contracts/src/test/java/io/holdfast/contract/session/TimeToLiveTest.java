// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.NoSuchObjectException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the time to live of names on a cluster. */
class TimeToLiveTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private static final Duration HOUR = Duration.ofHours(1);

    private final HoldfastClient client = shared.client();
    private final String name = shared.name();

    @Test
    void time_isSetAtCreation_removed_andEndsTheWaitsWhenItPasses() throws Exception {
        CompletableFuture<?> waiting = client.withTtl(HOUR).event(name).awaitAsync();
        assertThat(client.ttl(name)).isPositive().isLessThanOrEqualTo(HOUR);
        assertThat(client.removeTtl(name)).isTrue();
        client.withTtl(HOUR).event(name);
        assertThat(client.ttl(name)).isNull();

        assertThat(client.setTtlAsync(name, Duration.ofMillis(1)).get()).isTrue();

        assertThatThrownBy(waiting::get).hasCauseInstanceOf(ObjectDeletedException.class);
        assertThat(client.setTtl(name, HOUR)).isFalse();
    }

    @Test
    void wrongUse_isRefused_andCreatesNothing() {
        assertThatThrownBy(() -> client.withTtl(Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.withTtl(HOUR).newDict()).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> client.withTtl(HOUR).lock(name))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("locks by key");
        assertThatThrownBy(() -> client.ttl(name)).isInstanceOf(NoSuchObjectException.class);
    }
}
