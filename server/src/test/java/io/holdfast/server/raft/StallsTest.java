// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.fixture.SimulatedDisk;
import io.holdfast.server.metrics.DiskWaits.Part;
import io.holdfast.server.metrics.WaitTracker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallsTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final Stalls stalls = disk.stalls;

    @ParameterizedTest
    @CsvSource({
        "LOG, 1000, true",
        "MARK, 1000, true",
        "STORE, 1500, true",
        "APPLY, 11000, true",
        "REQUESTS, 31000, false",
        "SNAPSHOT, 61000, false"
    })
    void operation_stallsTheNodeAfterItsLimit_untilItEnds(Part part, long limit, boolean isEssential) {
        WaitTracker.Wait wait = disk.hang(part, limit);
        assertThat(stalls.isStalled()).isFalse();
        assertThat(stalls.reason()).isEmpty();

        disk.pass(1);
        assertThat(stalls.isStalled()).isTrue();
        assertThat(stalls.isBlocked()).isEqualTo(isEssential);
        assertThat(stalls.reason()).startsWith("stalled: ").contains("'" + part.label() + "' for " + (limit + 1));
        assertThat(disk.registry
                        .get("holdfast.disk.wait.seconds")
                        .tag("part", part.label())
                        .gauge()
                        .value())
                .isEqualTo((limit + 1) / 1e3);

        wait.end();
        assertThat(stalls.reason()).isEmpty();
    }

    @Test
    void slowDisk_isNoStall_untilItHangs() {
        disk.synced(700, 700);
        disk.hang(Part.LOG, 3_800);
        assertThat(stalls.isStalled()).isFalse();

        disk.pass(1);
        assertThat(stalls.isStalled()).isTrue();
    }

    @Test
    void earlierHang_doesNotHideTheNextOne() {
        disk.synced(1, 30_000);
        disk.hang(Part.LOG, 1_100);

        assertThat(stalls.isStalled()).isTrue();
    }

    @Test
    void operationsOfOtherThreads_doNotHideAHungOne() throws InterruptedException {
        disk.hang(Part.STORE, 2_000);
        Thread other = new Thread(() -> disk.hang(Part.STORE, 0).end());
        other.start();
        other.join();

        assertThat(stalls.isStalled()).isTrue();
    }

    @Test
    void slowOperation_isReportedForTwoSecondsAfterItsEnd() {
        disk.hang(Part.LOG, 900).end();
        disk.hang(Part.LOG, 20).end();
        disk.pass(1_979);
        assertThat(stalls.slowestNanos()).isEqualTo(MILLISECONDS.toNanos(900));

        disk.pass(1);
        assertThat(stalls.slowestNanos()).isZero();
    }

    @Test
    void applying_stallsOnlyIfEntriesWait_andNoneIsApplied() {
        for (int second = 0; second < 20; second++) {
            stalls.noteApplied(second, true);
            disk.pass(1_000);
        }
        stalls.noteApplied(19, false);
        disk.pass(20_000);
        assertThat(stalls.isStalled()).isFalse();

        for (int second = 0; second < 12; second++) {
            stalls.noteApplied(19, true);
            disk.pass(1_000);
        }
        assertThat(stalls.isStalled()).isTrue();

        stalls.noteApplied(20, true);
        assertThat(stalls.isStalled()).isFalse();
    }
}
