// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.config.NodeConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SnapshotScheduleTest {
    private static final NodeConfig.Snapshots CONFIG =
            new NodeConfig.Snapshots(1_000, 100, Duration.ofHours(1), Duration.ofSeconds(1));

    private final Node node = new Node();
    private long now = 7;
    private final SnapshotSchedule schedule = new SnapshotSchedule(CONFIG, node, () -> now);

    private static final class Node implements SnapshotSchedule.Subject {
        long bytes;
        long entries;
        boolean logNeeded;
        long logBytes;
        int taken;
        int takenLocally;
        long applyNanos;
        boolean diskLow;
        long room;
        int reclaimed;
        CompletableFuture<Long> snapshot = new CompletableFuture<>();

        @Override
        public long bytesSinceSnapshot() {
            return bytes;
        }

        @Override
        public long entriesSinceSnapshot() {
            return entries;
        }

        @Override
        public boolean isLogNeeded() {
            return logNeeded;
        }

        @Override
        public long applyNanosSinceSnapshot() {
            return applyNanos;
        }

        @Override
        public CompletableFuture<Long> takeLocalSnapshot() {
            takenLocally++;
            return snapshot;
        }

        @Override
        public boolean isDiskLow() {
            return diskLow;
        }

        @Override
        public long roomBytes() {
            return room;
        }

        @Override
        public CompletableFuture<Long> reclaimSpace() {
            reclaimed++;
            return snapshot;
        }

        @Override
        public long logBytes() {
            return logBytes;
        }

        @Override
        public CompletableFuture<Long> takeSnapshot() {
            taken++;
            return snapshot;
        }
    }

    @Test
    void snapshot_isTaken_whenSoManyBytesWereApplied() {
        node.bytes = 999;
        schedule.tick();
        assertThat(node.taken).isZero();

        node.bytes = 1_000;
        schedule.tick();
        assertThat(node.taken).isEqualTo(1);
    }

    @Test
    void snapshot_isTaken_whenSoManyEntriesWereApplied() {
        node.entries = 100;
        schedule.tick();
        assertThat(node.taken).isEqualTo(1);
    }

    @Test
    void snapshot_isTakenOneAtATime_andAgainTenSecondsAfterOneThatFailed() {
        node.bytes = 1_000;
        schedule.tick();
        schedule.tick();
        assertThat(node.taken).isEqualTo(1);

        node.snapshot.completeExceptionally(new IllegalStateException("the disk is full"));
        now += TimeUnit.SECONDS.toNanos(10) - 1;
        schedule.tick();
        assertThat(node.taken).isEqualTo(1);

        now++;
        schedule.tick();
        assertThat(node.taken).isEqualTo(2);
    }

    @Test
    void snapshot_afterOneThatSucceeded_waitsForNothing() {
        node.bytes = 1_000;
        schedule.tick();
        node.snapshot.complete(5L);

        schedule.tick();
        assertThat(node.taken).isEqualTo(2);
    }

    @Test
    void snapshot_isPutOff_whileTheLogIsNeeded() {
        node.bytes = 1_000;
        node.logNeeded = true;
        schedule.tick();
        assertThat(node.taken).isZero();

        node.logNeeded = false;
        schedule.tick();
        assertThat(node.taken).isEqualTo(1);
    }

    @Test
    void snapshot_isNotPutOff_whenTheLogIsTooLong() {
        node.bytes = 1_000;
        node.logNeeded = true;
        node.logBytes = 1L << 30;
        schedule.tick();
        assertThat(node.taken).isEqualTo(1);
    }

    @Test
    void localSnapshot_followsTheApplyTime_atMostEveryThreeSeconds() {
        node.snapshot.complete(5L);
        node.logNeeded = true;
        now += TimeUnit.SECONDS.toNanos(3);
        node.applyNanos = CONFIG.applyTime().toNanos() - 1;
        schedule.tick();
        assertThat(node.takenLocally).isZero();
        node.applyNanos++;
        schedule.tick();
        now += TimeUnit.SECONDS.toNanos(3) - 1;
        schedule.tick();
        assertThat(node.takenLocally).isEqualTo(1);
        now++;
        schedule.tick();
        assertThat(node.takenLocally).isEqualTo(2);
        assertThat(node.taken).isZero();
    }

    @Test
    void localSnapshots_followAPurge_andDoNotPostponeTheNextOne() {
        node.snapshot.complete(5L);
        node.bytes = 1;
        node.applyNanos = Long.MAX_VALUE;
        now += TimeUnit.SECONDS.toNanos(3);
        schedule.tick();
        assertThat(node.taken).isEqualTo(1);
        now += CONFIG.interval().toNanos();
        schedule.tick();
        assertThat(node.takenLocally).isEqualTo(1);
        now++;
        schedule.tick();
        assertThat(node.taken).isEqualTo(2);
    }

    @Test
    void firstPurge_thatHasFailed_isRepeated() {
        node.snapshot.completeExceptionally(new IllegalStateException("the disk is full"));
        node.applyNanos = Long.MAX_VALUE;

        for (int attempt = 0; attempt < 2; attempt++) {
            now += TimeUnit.SECONDS.toNanos(10);
            schedule.tick();
        }

        assertThat(node.taken).isEqualTo(2);
        assertThat(node.takenLocally).isZero();
    }

    private void tickForSeconds(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now += TimeUnit.SECONDS.toNanos(1);
            schedule.tick();
        }
    }

    @Test
    void space_isReclaimedEveryTenSeconds_whileTheDiskIsLow_andForAMinuteAfterwards() {
        node.snapshot.complete(5L);
        tickForSeconds(30);
        assertThat(node.reclaimed).isZero();

        node.diskLow = true;
        tickForSeconds(30);
        assertThat(node.reclaimed).isEqualTo(3);

        node.diskLow = false;
        tickForSeconds(600);
        assertThat(node.reclaimed).isEqualTo(9);
    }

    @Test
    void space_isReclaimedAtOnce_eachTimeAQuarterOfTheRoomIsUsed() {
        node.snapshot.complete(5L);
        tickForSeconds(10);
        node.diskLow = true;
        List<Integer> reclaimed = new ArrayList<>();

        for (long room : new long[] {400, 300, 299, 299, 225, 224}) {
            node.room = room;
            schedule.tick();
            reclaimed.add(node.reclaimed);
        }

        assertThat(reclaimed).containsExactly(1, 1, 2, 2, 2, 3);
    }

    @Test
    void space_isNotReclaimed_whileAFollowerNeedsASnapshotOrTheLog() {
        node.diskLow = true;
        node.logNeeded = true;

        tickForSeconds(30);

        assertThat(node.reclaimed).isZero();
    }
}
