// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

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

    @Test
    void caller_waitsForAnUpdate_onlyIfTheFiguresAreTwoPeriodsOld() {
        AtomicInteger clock = new AtomicInteger();
        AtomicInteger updates = new AtomicInteger();
        Runnable update = () -> {
            if (updates.incrementAndGet() > 1) {
                throw new IllegalStateException("seen by a caller that waits");
            }
        };
        DiskReading reading = new DiskReading("reading", Duration.ofNanos(10), update, clock::get);
        reading.refresh(false);

        clock.set(19);
        reading.refresh(false);
        await().until(() -> updates.get() == 2);

        clock.set(20);
        assertThatThrownBy(() -> reading.refresh(false)).hasMessage("seen by a caller that waits");
    }
}
