// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import static io.holdfast.server.housekeeping.CompactionGuard.BYTES_PER_MILLI;
import static io.holdfast.server.housekeeping.CompactionGuard.PAUSE_NANOS;
import static io.holdfast.server.housekeeping.CompactionGuard.RESERVE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.statemachine.store.RocksStore;
import io.holdfast.statemachine.store.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactionGuardTest {
    private static final long MIB = 1 << 20;

    private final List<Boolean> allowed = new ArrayList<>();
    private long room;
    private long incomplete;
    private long nanos = -PAUSE_NANOS / 2;
    private boolean fails;
    private boolean lacksRoom;
    private CompactionGuard guard = guard(new NodeConfig.Disk(512 * MIB, 128 * MIB));

    private CompactionGuard guard(NodeConfig.Disk disk) {
        return new CompactionGuard(disk, () -> room - incomplete, this::allow, lacks -> lacksRoom = lacks, () -> nanos);
    }

    private void allow(boolean isAllowed) {
        allowed.add(isAllowed);
        incomplete = 0;
        if (fails) {
            throw new StoreException("the options cannot be written", new IOException());
        }
    }

    private void tickWith(long bytes) {
        room = bytes;
        guard.tick();
    }

    @Test
    void compactionOfOneFile_fitsTheDefaultRoom(@TempDir Path folder) throws IOException {
        NodeConfig.Disk disk = ConfigReader.check(Path.of("../conf/holdfast.yaml"), Map.of(), Optional.empty())
                .config()
                .disk();
        RocksStore.open(folder).close();
        Matcher limit =
                Pattern.compile("max_compaction_bytes: (\\d+)").matcher(Files.readString(folder.resolve("LOG")));

        assertThat(limit.find()).isTrue();
        long withItsInputs = Long.parseLong(limit.group(1)) * 4 / 3;
        assertThat(withItsInputs).isLessThan(disk.low() - disk.critical() - RESERVE_BYTES);
    }

    @ParameterizedTest
    @ValueSource(longs = {60 * MIB, 384 * MIB, 5_000 * MIB, 100_000 * MIB})
    void fastestCompaction_isAbortedEachTime_lateButBeforeTheRoomIsUsed(long bytes) {
        room = bytes;
        long millis = guard.tick();
        long least = bytes;
        for (int ticks = 0; allowed.size() < 3 && ticks < 1_000; ticks++) {
            incomplete += millis * BYTES_PER_MILLI;
            least = Math.min(least, room - incomplete);
            millis = guard.tick();
        }

        assertThat(allowed).containsExactly(false, false, false);
        assertThat(least).isBetween(1L, RESERVE_BYTES);
    }

    @Test
    void pause_endsAfterTheLastAbort_once() {
        tickWith(384 * MIB);
        tickWith(60 * MIB);
        nanos += PAUSE_NANOS - 1;
        tickWith(384 * MIB);
        tickWith(60 * MIB);
        nanos += PAUSE_NANOS - 1;
        tickWith(384 * MIB);
        assertThat(allowed).containsExactly(false, false);

        for (int i = 0; i < 2; i++) {
            guard.tick();
            nanos += PAUSE_NANOS;
        }
        guard.tick();
        assertThat(allowed).containsExactly(false, false, true);
    }

    @Test
    void lackOfRoom_lasts_untilCompactionsHaveRunAsLongAsThePause() {
        tickWith(384 * MIB);
        assertThat(lacksRoom).isFalse();
        for (int abort = 0; abort < 2; abort++) {
            tickWith(60 * MIB);
            nanos += PAUSE_NANOS;
            tickWith(384 * MIB);
            nanos += PAUSE_NANOS - 1;
            guard.tick();
            assertThat(lacksRoom).isTrue();
        }

        nanos++;
        guard.tick();
        assertThat(lacksRoom).isFalse();
    }

    @Test
    void diskThatStaysNearlyFull_stillAllowsSmallCompactions() {
        tickWith(384 * MIB);
        tickWith(10 * MIB);
        nanos += PAUSE_NANOS;
        tickWith(10 * MIB);
        tickWith(6 * MIB);
        assertThat(allowed).containsExactly(false, true);

        tickWith(4 * MIB);
        assertThat(allowed).containsExactly(false, true, false);
    }

    @Test
    void diskThatIsNotLow_abortsNothing() {
        guard = guard(new NodeConfig.Disk(138 * MIB, 128 * MIB));
        tickWith(384 * MIB);
        tickWith(10 * MIB);
        assertThat(allowed).isEmpty();

        tickWith(10 * MIB - 1);
        assertThat(allowed).containsExactly(false);
    }

    @Test
    void largeDisk_isRarelyChecked() {
        room = Long.MAX_VALUE; // also stands for an unknown size

        assertThat(List.of(guard.tick(), guard.tick())).containsOnly(2_000L);
        assertThat(allowed).isEmpty();
    }

    @Test
    void failureToResume_isRepeatedAfterAnotherPause() {
        tickWith(384 * MIB);
        tickWith(60 * MIB);
        nanos += PAUSE_NANOS;
        fails = true;
        assertThatThrownBy(guard::tick).isInstanceOf(StoreException.class);
        guard.tick();
        assertThat(allowed).containsExactly(false, true);

        fails = false;
        nanos += PAUSE_NANOS;
        guard.tick();
        assertThat(allowed).containsExactly(false, true, true);
    }
}
