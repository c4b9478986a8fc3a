// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.metrics.DiskWaits;
import io.holdfast.server.metrics.RatisMetrics;
import io.holdfast.server.transport.ScriptedGroup;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the assumptions about the files of Ratis, with files that Ratis has written. */
class RatisFilesTest extends RatisTests {
    /** Writes the entries 0 to 4 of term 1, and 5 to 7 of term 2. */
    private GroupFolder twoTerms() throws IOException {
        group.start().commit(1, 5);
        group.commit(2, 3);
        return folder(group);
    }

    @Test
    void folders_andSegments_haveTheirNames() throws IOException {
        GroupFolder folder = twoTerms();
        RaftStorageDirectory own = group.division.getRaftStorage().getStorageDir();

        assertThat(own.getCurrentDir().toPath()).isEqualTo(folder.log());
        assertThat(own.getStateMachineDir().toPath()).isEqualTo(folder.snapshots());
        assertThat(names(folder.log()))
                .containsExactly("log_0-4", "log_inprogress_5", RaftMetadata.VOTES, RaftMetadata.FIRST_MEMBERS);
        LogCheck.of(group.last(), TermIndex.INITIAL_VALUE, folder.log()); // throws unless it finds all entries
        try (RetainedSegments closed = RetainedSegments.in(folder.log())) {
            assertThat(closed.count()).isOne();
        }
    }

    @Test
    void segment_hasTheFormatThatTheScanReads() throws IOException {
        byte[] open = Files.readAllBytes(twoTerms().log().resolve("log_inprogress_5"));

        SegmentScan scan = SegmentScan.of(ByteBuffer.wrap(open));

        assertThat(scan.entries()).isEqualTo(3);
        assertThat(scan.damage()).isEqualTo(SegmentScan.Damage.NONE);
        assertThat(open.length).as("the length with the zeros").isGreaterThan(scan.end());
    }

    @Test
    void purge_deletesOnlyWholeClosedSegments() throws Exception {
        GroupFolder folder = twoTerms();

        group.log().purge(3).get();
        assertThat(names(folder.log())).contains("log_0-4");

        group.log().purge(7).get();
        assertThat(names(folder.log()))
                .containsExactly("log_inprogress_5", RaftMetadata.VOTES, RaftMetadata.FIRST_MEMBERS);
    }

    @Test
    void entry_thatDoesNotFitAFrame_isRefused() throws Exception {
        group.start().elect();

        Message large = Message.valueOf(ByteString.copyFrom(new byte[4 << 20]));

        assertThat(group.submit(large, group.nextCall()).get().isSuccess()).isFalse();
        assertThat(group.log().getNextIndex()).isOne();
    }

    @Test
    void start_doesNotNoticeALostLog() throws IOException {
        twoTerms();
        ScriptedGroup next = afterKill();
        Files.delete(folder(next).log().resolve("log_inprogress_5"));

        assertThat(next.start().last()).isEqualTo(TermIndex.valueOf(1, 4));
    }

    @Test
    void start_takesTheTermFromItsFile_notFromTheLog() throws IOException {
        group.start().commit(1, 1);
        byte[] earlier = Files.readAllBytes(folder(group).log().resolve(RaftMetadata.VOTES));
        group.commit(2, 1);
        ScriptedGroup behind = afterKill();
        ScriptedGroup raised = afterKill();
        Files.write(folder(behind).log().resolve(RaftMetadata.VOTES), earlier);
        Files.write(folder(raised).log().resolve(RaftMetadata.VOTES), earlier);

        RaftMetadata.raiseTerm(folder(raised), 2);

        assertThat(behind.start().info().getCurrentTerm()).isEqualTo(1);
        assertThat(raised.start().info().getCurrentTerm()).isEqualTo(2);
    }

    @Test
    void start_failsWithoutATermInItsFile() throws IOException {
        twoTerms();
        ScriptedGroup next = afterKill();
        Files.writeString(folder(next).log().resolve(RaftMetadata.VOTES), "votedFor=\n");

        assertThatThrownBy(next::start).isInstanceOf(Exception.class);
    }

    @Test
    void fileOfTheMembers_isALogEntry_andPreventsAStartIfItCannotBeRead() throws IOException {
        group.start().elect();
        RaftMetadata.copyMembers(folder(group));
        assertThat(Files.readAllBytes(folder(group).path().resolve("members-copy")))
                .isEqualTo(group.log().get(0).toByteArray());

        ScriptedGroup next = afterKill();
        Files.delete(folder(next).log().resolve("log_inprogress_0"));
        Files.writeString(folder(next).log().resolve("raft-meta.conf"), "damaged");

        assertThatThrownBy(next::start).hasRootCauseInstanceOf(InvalidProtocolBufferException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft-meta.conf", RaftMetadata.FIRST_MEMBERS})
    void start_withoutUnusableMembers_takesTheGivenOnes(String file) throws IOException {
        group.start().commit(1, 1);
        ScriptedGroup next = afterKill();
        Files.writeString(folder(next).log().resolve(file), "damaged");

        RaftMetadata.removeUnusableMembers(folder(next));

        assertThat(next.start()
                        .division
                        .getRaftConf()
                        .getPeer(next.n2.peer.getId())
                        .getAddress())
                .isEqualTo(next.n2.peer.getAddress());
    }

    @Test
    void newStorage_losesItsSnapshots_beforeTheStateMachineStarts() throws IOException {
        Path early = Files.createDirectories(folder(group).snapshots().resolve("early"));
        Path late = early.resolveSibling("late");
        group.machine.during.put(
                "initialize", () -> assertThat(late.toFile().mkdirs()).isTrue());

        group.start();

        assertThat(early).doesNotExist();
        assertThat(late).exists();
    }

    @Test
    void voteAndEntries_areSyncedBeforeTheReply_butNotTheirFolder() throws IOException {
        group.start().commit(1, 1);
        Path dump = group.data.resolve("syncs.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            group.send(group.entries(group.last(), 1, 1));
            assertThat(requestVote(2, false).getServerReply().getSuccess()).isTrue();
            recording.dump(dump);
        }

        Path log = folder(group).log();
        assertThat(RecordingFile.readAllEvents(dump).stream()
                        .filter(event -> event.hasField("path"))
                        .map(event -> Path.of(String.valueOf(event.getString("path"))))
                        .filter(path -> path.startsWith(group.data)))
                .containsOnly(log.resolve("log_inprogress_0"), log.resolve(RaftMetadata.VOTES + ".tmp"));
        assertThat(log.resolve(RaftMetadata.VOTES)).content().contains("term=2", "votedFor=n3");
    }

    @Test
    void timersOfTheLog_haveTheirNames_andEncloseEachWrite() throws IOException {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        String member = RaftGroupMemberId.valueOf(ScriptedGroup.SELF, group.id).toString();
        DiskWaits waits = new DiskWaits(registry, System::nanoTime);
        RatisMetrics.attach(member, registry, waits);
        try {
            group.start().commit(1, 1);

            assertThat(registry.get("holdfast.log.fsync").timer().count()).isPositive();

            CompletableFuture<?> sync = holdSync();
            var _ = group.server.appendEntriesAsync(
                    group.entries(group.last(), 1, 1).build());
            group.machine.await("flush");
            eventually(
                    "the write counts as waiting",
                    PATIENCE,
                    () -> waits.of(DiskWaits.Part.LOG).waitingNanos() > 0);
            assertThat(sync).isNotDone();
        } finally {
            RatisMetrics.detach(member);
        }
    }

    @Test
    void evictionOfTheCache_canEndBeforeTheLogCloses() throws Exception {
        group.start().commit(1, 1);
        Thread eviction = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(group.division.getMemberId() + "-cacheEviction"))
                .findAny()
                .orElseThrow();

        CacheEviction.stop(group.division);

        assertThat(eviction.isAlive()).isFalse();
        group.server.close();
        assertThat(group.division.getInfo().isAlive()).isFalse();
    }
}
