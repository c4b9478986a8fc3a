// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.gateway.stream.LimitMeters;
import io.holdfast.server.metrics.LimitMetrics;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SessionLimitTest {
    private final LimitMeters registry = new LimitMeters();
    private final AtomicLong open = new AtomicLong();
    private final SessionLimit limit = new SessionLimit(3, open::get, new LimitMetrics(registry));

    private void opens() {
        open.incrementAndGet();
        limit.ended();
    }

    @Test
    void session_aboveTheLimit_isRefused_byName() {
        open.set(3);

        assertThat(limit.begin(0))
                .isEqualTo("The cluster has reached its limit of 3 open sessions (limits.sessions). Close unused"
                        + " clients, or"
                        + " raise the limit on all nodes; then try again.");
        assertThat(registry.refused("limits.sessions")).isEqualTo(1);

        open.set(2);
        assertThat(limit.begin(0)).isNull();
    }

    @Test
    void reserve_servesOnlyUsersWithinTheirShare_untilItIsFull() {
        open.set(3);

        assertThat(limit.begin(2)).isNotNull();
        assertThat(limit.begin(1)).isNull();
        assertThat(limit.begin(1)).isNotNull();
    }

    @Test
    void sessionsThatAreBeingOpened_areCounted() {
        open.set(1);

        assertThat(limit.begin(0)).isNull();
        assertThat(limit.begin(0)).isNull();
        assertThat(limit.begin(0)).isNotNull();

        opens();
        opens();
        assertThat(limit.begin(0)).isNotNull();
    }

    @Test
    void sessionsWhoseOpeningWasLost_areNotCounted() {
        assertThat(limit.begin(0)).isNull();
        assertThat(limit.begin(0)).isNull();
        limit.clear();

        opens(); // the entry was in the log nevertheless
        assertThat(limit.begin(0)).isNull();
        assertThat(limit.begin(0)).isNull();
        assertThat(limit.begin(0)).isNotNull();
    }
}
