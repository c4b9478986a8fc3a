// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.metrics.LimitMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

class BytePoolTest {
    @Test
    void fullPool_stillServesSmallMessagesAndOtherUsers() {
        BytePool pool = new BytePool("limits.queued-bytes", 1 << 20, new LimitMetrics(new SimpleMeterRegistry()));
        BytePool.Share large = pool.share(1);
        large.resize(1 << 20);
        assertThatThrownBy(() -> pool.share(1).resize(10_000)).hasMessageContaining("limits.queued-bytes");
        pool.share(1).resize(100);
        pool.share(2).resize(10_000);
        large.resize(0);
        pool.share(1).resize(10_000);
    }
}
