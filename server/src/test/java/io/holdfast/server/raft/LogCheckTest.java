// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogCheckTest {
    private static final TermIndex NOTHING = TermIndex.INITIAL_VALUE;

    @TempDir
    private Path log;

    @BeforeEach
    void vote() throws IOException {
        Files.writeString(log.resolve("raft-meta"), "term=2");
    }

    private void requireRefused(TermIndex mark, TermIndex snapshot, String message) {
        assertThatThrownBy(() -> LogCheck.of(mark, snapshot, log))
                .isInstanceOf(DamagedLogException.class)
                .hasMessage(message);
    }

    @Test
    void log_thatHoldsWhatWasApplied_passes() throws IOException {
        LogFiles.write(log.resolve("log_0-9"), 1, 0, 9);
        LogFiles.write(log.resolve("log_inprogress_10"), 2, 10, 14);

        LogCheck.of(TermIndex.valueOf(2, 14), NOTHING, log);
        LogCheck.of(TermIndex.valueOf(1, 9), NOTHING, log);
        requireRefused(
                TermIndex.valueOf(2, 15),
                NOTHING,
                "it ends with entry 14 of term 2, but the node has applied entry 15 of term 2");
    }

    @Test
    void emptiedLog_isRefused() throws IOException {
        Files.delete(log.resolve("raft-meta"));

        requireRefused(
                TermIndex.valueOf(1, 5), NOTHING, "it ends with nothing, but the node has applied entry 5 of term 1");
        assertThatCode(() -> LogCheck.of(NOTHING, NOTHING, log.resolve("none"))).doesNotThrowAnyException();
    }

    @Test
    void emptiedLog_withItsSnapshots_isRefused_sinceTheVotesAreGone() throws IOException {
        Files.delete(log.resolve("raft-meta"));

        requireRefused(TermIndex.valueOf(1, 5), TermIndex.valueOf(1, 5), "its file raft-meta is missing");
    }

    @Test
    void log_behindASnapshot_isRefused_whenTheSnapshotIsGone() throws IOException {
        LogFiles.write(log.resolve("log_inprogress_10"), 2, 10, 14);

        LogCheck.of(TermIndex.valueOf(2, 14), TermIndex.valueOf(1, 9), log);
        requireRefused(
                TermIndex.valueOf(2, 14),
                NOTHING,
                "it begins with entry 10, but the snapshot before it ends with nothing");
    }

    @Test
    void snapshot_countsAsLog() throws IOException {
        LogCheck.of(TermIndex.valueOf(2, 14), TermIndex.valueOf(2, 14), log);
    }

    @Test
    void closedSegment_thatLacksEntries_isRefused_whateverWasApplied() throws IOException {
        LogFiles.write(log.resolve("log_0-9"), 1, 0, 7);
        LogFiles.write(log.resolve("log_inprogress_10"), 2, 10, 14);

        requireRefused(NOTHING, NOTHING, "the entry 8 in log_0-9 cannot be read");
    }

    @Test
    void unfinishedEntry_isCutOff_andNothingElse() throws IOException {
        Path closed = LogFiles.write(log.resolve("log_0-9"), 1, 0, 9);
        byte[] before = Files.readAllBytes(closed);
        Path open = LogFiles.write(log.resolve("log_inprogress_10"), 2, 10, 14);
        byte[] segment = Files.readAllBytes(open);
        int end = SegmentScan.of(ByteBuffer.wrap(segment)).lastAt();
        Arrays.fill(segment, end + 5, segment.length, (byte) 0);
        Files.write(open, segment);

        LogCheck check = LogCheck.of(TermIndex.valueOf(2, 13), NOTHING, log);
        assertThat(check.hasGap()).isFalse();
        assertThat(open).hasBinaryContent(segment);
        check.repair();

        assertThat(open).hasBinaryContent(Arrays.copyOf(segment, end));
        assertThat(closed).hasBinaryContent(before);
    }

    @Test
    void gap_isCutOff_andKnown() throws IOException {
        Path open = LogFiles.write(log.resolve("log_inprogress_0"), 2, 0, 200);
        byte[] segment = Files.readAllBytes(open);
        Arrays.fill(segment, 1024, 1536, (byte) 0);
        Files.write(open, segment);

        LogCheck check = LogCheck.of(TermIndex.valueOf(2, 3), NOTHING, log);
        assertThat(check.hasGap()).isTrue();
        check.repair();

        assertThat(Files.size(open)).isBetween(1000L, 1024L);
        assertThat(LogCheck.of(TermIndex.valueOf(2, 3), NOTHING, log).hasGap()).isFalse();
    }

    @Test
    void unfinishedEntry_thatWasApplied_isDamage_andLeftAsItIs() throws IOException {
        Path open = LogFiles.write(log.resolve("log_inprogress_0"), 2, 0, 4);
        byte[] segment = Files.readAllBytes(open);
        int end = SegmentScan.of(ByteBuffer.wrap(segment)).lastAt();
        Arrays.fill(segment, end + 5, segment.length, (byte) 0);
        Files.write(open, segment);

        requireRefused(
                TermIndex.valueOf(2, 4),
                NOTHING,
                "it ends with entry 3 of term 2, but the node has applied entry 4 of term 2");
        assertThat(open).hasBinaryContent(segment);
    }

    @Test
    void missingSegment_isRefused_whateverWasApplied() throws IOException {
        LogFiles.write(log.resolve("log_0-9"), 1, 0, 9);
        LogFiles.write(log.resolve("log_inprogress_20"), 2, 20, 24);
        requireRefused(NOTHING, TermIndex.valueOf(1, 18), "it lacks the entries 10 to 19");

        Files.delete(log.resolve("log_0-9"));
        requireRefused(NOTHING, NOTHING, "it begins with entry 20, but the snapshot before it ends with nothing");
    }

    @Test
    void logOfAnEarlierTerm_thatReachesBeyondAnInstalledSnapshot_isDeleted() throws IOException {
        Path diverged = LogFiles.write(log.resolve("log_inprogress_0"), 1, 0, 30);

        LogCheck.of(TermIndex.valueOf(1, 5), TermIndex.valueOf(1, 30), log).repair();
        assertThat(diverged).exists();

        LogCheck.of(TermIndex.valueOf(1, 5), TermIndex.valueOf(2, 20), log).repair();
        assertThat(diverged).doesNotExist();
    }
}
