// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.metrics.DiskWaits;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogMarkTest {
    @TempDir
    private Path data;

    private final AtomicReference<TermIndex> applied = new AtomicReference<>(TermIndex.INITIAL_VALUE);
    private final DiskWaits waits = new DiskWaits(new SimpleMeterRegistry(), System::nanoTime);

    @Test
    void mark_thatWasNeverWritten_requiresNothing() throws IOException {
        assertThat(LogMark.read(data)).isEqualTo(TermIndex.INITIAL_VALUE);
        LogMark.create(data);
        assertThat(LogMark.exists(data)).isTrue();
        assertThat(LogMark.read(data)).isEqualTo(TermIndex.INITIAL_VALUE);
    }

    @Test
    void mark_followsWhatIsApplied_andNeverGoesBack() throws IOException {
        try (LogMark mark = LogMark.follow(data, "n1", applied::get, waits)) {
            applied.set(TermIndex.valueOf(3, 1_000_000_000_000L));
            eventually(
                    "the mark is written",
                    Duration.ofSeconds(20),
                    () -> LogMark.read(data).equals(applied.get()));
            applied.set(TermIndex.valueOf(3, 7));
            assertThat(mark).isNotNull();
        }

        assertThat(LogMark.read(data)).isEqualTo(TermIndex.valueOf(3, 1_000_000_000_000L));
        LogMark.create(data);
        assertThat(LogMark.read(data).getTerm())
                .as("create leaves the mark that is there")
                .isEqualTo(3);
    }

    @Test
    void unchangedMark_isWrittenAgain_andMeasuresTheSync() throws IOException {
        applied.set(TermIndex.valueOf(3, 7));
        LogMark.follow(data, "n1", applied::get, waits).close();
        applied.set(TermIndex.INITIAL_VALUE);
        DiskWaits restarted = new DiskWaits(new SimpleMeterRegistry(), System::nanoTime);

        LogMark mark = LogMark.follow(data, "n1", applied::get, restarted);
        eventually("a sync is measured", Duration.ofSeconds(20), () -> restarted.syncNanos() > 0);
        mark.close();

        assertThat(LogMark.read(data)).isEqualTo(TermIndex.valueOf(3, 7));
    }

    @Test
    void mark_isWrittenALastTime_whenItIsClosed() throws IOException {
        LogMark mark = LogMark.follow(data, "n1", applied::get, waits);
        applied.set(TermIndex.valueOf(1, 2));
        mark.close();

        assertThat(LogMark.read(data)).isEqualTo(TermIndex.valueOf(1, 2));
    }

    @Test
    void mark_thatACrashLeftEmpty_requiresNothing() throws IOException {
        Files.write(data.resolve("log-mark"), new byte[42]);

        assertThat(LogMark.read(data)).isEqualTo(TermIndex.INITIAL_VALUE);
    }

    @Test
    void mark_thatCannotBeRead_isDamage() throws IOException {
        Files.writeString(data.resolve("log-mark"), "seven");

        assertThatThrownBy(() -> LogMark.read(data))
                .isInstanceOf(DamagedLogException.class)
                .hasMessage("its file log-mark contains no term and index, but 'seven'");
    }
}
