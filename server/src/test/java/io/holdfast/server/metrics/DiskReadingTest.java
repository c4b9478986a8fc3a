// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DiskReadingTest {
    @Test
    void hungUpdate_blocksNoReport_andUpdatesContinueAfterIt() {
        CompletableFuture<Void> disk = new CompletableFuture<>();
        AtomicInteger updates = new AtomicInteger();
        DiskReading reading = new DiskReading("reading", () -> {
            disk.join();
            updates.incrementAndGet();
        });

        for (int i = 0; i < 1_000; i++) {
            reading.refresh(true);
        }
        disk.complete(null);

        eventually("a later update runs", Duration.ofSeconds(30), () -> {
            reading.refresh(false);
            return updates.get() > 1;
        });
        assertThat(updates.get()).as("no updates have piled up").isLessThan(100);
    }

    @Test
    void recentUpdate_isReused() {
        AtomicInteger updates = new AtomicInteger();
        DiskReading reading = new DiskReading("reading", Duration.ofHours(1), updates::incrementAndGet);
        eventually("the first update runs", Duration.ofSeconds(30), () -> {
            reading.refresh(false);
            return updates.get() > 0;
        });

        reading.refresh(false);
        reading.refresh(false);

        assertThat(updates).hasValue(1);
    }
}
