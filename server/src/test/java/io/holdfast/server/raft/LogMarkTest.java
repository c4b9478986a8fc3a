// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.server.metrics.DiskWaits;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogMarkTest {
    @TempDir
    private Path data;

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final ReplicatedState state = newState();
    private final DiskWaits waits = newWaits();

    private static ReplicatedState newState() {
        ApplyMetrics metrics = new ApplyMetrics(new SimpleMeterRegistry());
        return new ReplicatedState(
                new LiveState(Path.of("unused"), null, 1), new RaftObservers(null, null, StateListener.NONE, metrics));
    }

    private static DiskWaits newWaits() {
        return new DiskWaits(new SimpleMeterRegistry(), System::nanoTime);
    }

    /** Starts a mark that probes only at its start. */
    private LogMark follow(ReplicatedState followed, DiskWaits measured) throws IOException {
        return LogMark.follow(data, "n1", followed, measured, Duration.ofDays(1).toMillis());
    }

    @Test
    void mark_thatWasNeverWritten_requiresNothing() throws IOException {
        assertThat(LogMark.read(data)).isEqualTo(TermIndex.INITIAL_VALUE);
        LogMark.create(data);
        assertThat(LogMark.exists(data)).isTrue();
        assertThat(LogMark.read(data)).isEqualTo(TermIndex.INITIAL_VALUE);
    }

    @Test
    void restingMark_followsTheNextEntry() throws IOException {
        LogMark mark = follow(state, waits);
        try (mark) {
            eventually("the mark rests", PATIENCE, () -> waits.syncNanos() > 0);
            for (long index : new long[] {7, 8, 1_000_000_000_000L}) {
                TermIndex entry = TermIndex.valueOf(3, index);
                state.notifyTermIndexUpdated(3, index);
                eventually(
                        "the mark is written",
                        PATIENCE,
                        () -> LogMark.read(data).equals(entry));
            }
        }

        LogMark.create(data);
        assertThat(LogMark.read(data))
                .as("create leaves the mark that is there")
                .isEqualTo(TermIndex.valueOf(3, 1_000_000_000_000L));
    }

    @Test
    void markOfARestartedNode_measuresTheSync_andNeverGoesBack() throws IOException {
        state.notifyTermIndexUpdated(3, 7);
        follow(state, waits).close();
        ReplicatedState replaying = newState();
        replaying.notifyTermIndexUpdated(3, 6);
        DiskWaits restarted = newWaits();

        LogMark mark = follow(replaying, restarted);
        eventually("a sync is measured", PATIENCE, () -> restarted.syncNanos() > 0);
        mark.close();

        assertThat(LogMark.read(data)).isEqualTo(TermIndex.valueOf(3, 7));
    }

    @Test
    void unchangedMark_isWrittenAgainAndAgain() throws IOException {
        LogMark mark = LogMark.follow(data, "n1", state, waits, 1);
        try (mark) {
            for (int probe = 0; probe < 3; probe++) {
                Files.writeString(data.resolve("log-mark"), "");
                eventually("the mark is written", PATIENCE, () -> Files.size(data.resolve("log-mark")) > 0);
            }
        }
    }

    @Test
    void mark_isWrittenALastTime_whenItIsClosed() throws IOException {
        LogMark mark = follow(state, waits);
        state.notifyTermIndexUpdated(1, 2);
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
