// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.transport.ScriptedPeer.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the replicator of a real leader for n2. The test answers for n2, and n3 accepts everything. */
@Timeout(120)
class ReplicatorTest {
    @RegisterExtension
    private static final ScriptedGroups GROUPS = new ScriptedGroups();

    private static final TermIndex SNAPSHOT = TermIndex.valueOf(1, 10);
    private static final int MEBI = 1 << 20;

    private ScriptedGroup group;
    private ScriptedPeer.Port port;

    @BeforeEach
    void create() throws IOException {
        group = GROUPS.create();
        port = group.n2.entries;
        port.hold();
    }

    /** Elects the leader, and returns its first request, which has the first entry of its term. */
    private Request lead() throws Exception {
        group.start().elect();
        return port.next();
    }

    /** Elects a leader whose log begins after a snapshot. */
    private Request leadAfter(TermIndex at, int bytes) throws Exception {
        Path file = Files.write(group.data.resolve("state"), new byte[bytes]);
        group.machine.snapshot = new FileListSnapshotInfo(List.of(new FileInfo(file, null)), at);
        return lead();
    }

    /** Reports an empty log to such a leader, and returns its question for the last entry of the snapshot. */
    private Request fallBehindSnapshot(int bytes) throws Exception {
        leadAfter(SNAPSHOT, bytes).conflict(0);
        Request probe = port.nextOfRaft();
        assertThat(probe.indexes()).isEmpty();
        assertThat(probe.append().getPreviousLog()).isEqualTo(SNAPSHOT.toProto());
        return probe;
    }

    private Request requireEntries(Long... indexes) throws Exception {
        Request request = port.nextOfRaft();
        assertThat(request.indexes()).containsExactly(indexes);
        assertThat(
                        request.append().hasPreviousLog()
                                ? request.append().getPreviousLog().getIndex()
                                : -1)
                .isEqualTo(indexes[0] - 1);
        return request;
    }

    private long matchIndex() {
        return group.n2.replicator.getFollower().getMatchIndex();
    }

    private void awaitMatch(long index) {
        eventually("n2 has entry " + index, ScriptedGroup.PATIENCE, () -> matchIndex() == index);
    }

    private void awaitStepDown(long term) {
        eventually(
                "n1 steps down",
                ScriptedGroup.PATIENCE,
                () -> group.info().isFollower() && group.info().getCurrentTerm() == term);
    }

    @Test
    void entries_areSentInOrder_inRequestsOfAboutOneMebibyte_andCountOnlyAfterTheReply() throws Exception {
        Request first = lead();
        assertThat(first.indexes()).containsExactly(0L);
        group.submit(3, MEBI / 2);
        assertThat(matchIndex()).isEqualTo(-1);

        first.accept();
        Request second = requireEntries(1L, 2L);
        assertThat(matchIndex()).isZero();
        second.accept();
        requireEntries(3L).accept();
        awaitMatch(3);

        group.submit(1, 1); // wakes the idle thread
        requireEntries(4L);
    }

    @Test
    void idleReplicator_sendsHeartbeats_withTheCommitIndex_andTheTimeSinceTheLastReply() throws Exception {
        group.withHeartbeats();
        Request first = lead();
        long before = System.nanoTime();
        first.accept();

        AppendEntriesRequestProto heartbeat = port.next().append();

        assertThat(heartbeat.getEntriesList()).isEmpty();
        assertThat(heartbeat.getPreviousLog()).isEqualTo(group.last().toProto());
        assertThat(heartbeat.getLeaderCommit()).isZero();
        assertThat(heartbeat.getServerRequest().getCallId()).isBetween(1L, System.nanoTime() - before);
    }

    @Test
    void request_reportsOnlyTheCommitIndexOfTheLeader_alsoBeyondItsEntries() throws Exception {
        Request first = lead();
        group.submit(3, MEBI / 2);
        eventually(
                "n3 has all entries", ScriptedGroup.PATIENCE, () -> group.log().getLastCommittedIndex() == 3);
        first.accept();

        AppendEntriesRequestProto request = requireEntries(1L, 2L).append();

        assertThat(request.getCommitInfosList())
                .containsExactly(CommitInfoProto.newBuilder()
                        .setServer(RaftPeerProto.newBuilder().setId(ScriptedGroup.SELF.toByteString()))
                        .setCommitIndex(3)
                        .build());
    }

    @Test
    void requests_haveTheTimeSinceAMajorityConfirmedTheLeader_unlessTheFollowerIsOneOfThreeVoters() throws Exception {
        group.n4.entries.hold();
        Request toOneOfThree = lead();
        assertThat(unconfirmedNanos(toOneOfThree)).isZero();
        List<RaftPeer> four = new ArrayList<>(group.division.getRaftConf().getCurrentPeers());
        four.add(group.n4.peer);

        var _ = group.server.setConfigurationAsync(
                new SetConfigurationRequest(group.client, ScriptedGroup.SELF, group.id, group.nextCall(), four));
        Request toLearner = group.n4.entries.nextOfRaft();
        assertThat(unconfirmedNanos(toLearner)).isEqualTo(Replicator.NEVER_CONFIRMED);

        group.hooks.unconfirmedNanos = 7;
        toLearner.accept();
        eventually(
                "n4 is a voter",
                ScriptedGroup.PATIENCE,
                () -> group.division.getRaftConf().getCurrentPeers().size() == 4);
        toOneOfThree.accept();
        assertThat(unconfirmedNanos(port.nextOfRaft())).isEqualTo(7);
    }

    private static long unconfirmedNanos(Request request) throws IOException {
        return request.append().getServerRequest().getTimeoutMs();
    }

    @Test
    void afterAFailure_onlyTheTermIsRequested_untilTheFollowerAnswers() throws Exception {
        lead().fail();

        for (int i = 0; i < 3; i++) {
            Request again = port.next();
            assertThat(again.type()).isEqualTo(FrameType.TERM);
            again.fail();
        }

        requireEntries(0L);
    }

    @Test
    void replyAfterTheTimeout_confirmsNothing() throws Exception {
        Request late = lead();
        group.submit(1, 1);
        group.n2.link.abortIfOverdue(System.nanoTime() + Duration.ofDays(30).toNanos());
        Request again = requireEntries(0L, 1L);

        late.accept();
        again.conflict(0);

        requireEntries(0L, 1L);
        assertThat(matchIndex()).isEqualTo(-1);
    }

    @Test
    void afterALostReply_aHeartbeatConfirmsOnlyCommittedEntries() throws Exception {
        Request lost = lead();
        group.submit(3, 1);
        lost.conflict(4);

        Request heartbeat = port.nextOfRaft();
        assertThat(heartbeat.indexes()).isEmpty();
        heartbeat.reply(heartbeat.appendReply().setResult(AppendResult.SUCCESS).setFollowerCommit(1));

        awaitMatch(1);
    }

    @Test
    void conflict_continuesAtTheIndexOfTheFollower_withinTheLog_andNeverAtTheSameOne() throws Exception {
        Request first = lead();
        group.submit(3, 1);

        first.conflict(100);
        Request atEnd = port.nextOfRaft();
        assertThat(atEnd.append().getPreviousLog().getIndex()).isEqualTo(3);
        atEnd.conflict(2);
        requireEntries(2L, 3L).conflict(2);
        requireEntries(1L, 2L, 3L).accept();

        awaitMatch(3);
    }

    @Test
    void followerBehindTheLog_getsTheSnapshot_andThenTheEntriesThatArrivedMeanwhile() throws Exception {
        fallBehindSnapshot(MEBI + 1).conflict(0);

        Request first = port.next();
        assertThat(first.chunk().getFileChunks(0).getData().size()).isEqualTo(MEBI);
        group.submit(1, 1);
        first.accept();
        Request last = port.next();
        assertThat(last.chunk().getFileChunks(0).getOffset()).isEqualTo(MEBI);
        assertThat(last.chunk().getDone()).isTrue();
        assertThat(matchIndex()).isEqualTo(-1);
        last.accept();

        requireEntries(11L, 12L);
        assertThat(matchIndex()).isEqualTo(SNAPSHOT.getIndex());
    }

    @Test
    void followerWithTheLastEntryOfTheSnapshot_getsNoChunk() throws Exception {
        fallBehindSnapshot(1).accept();

        requireEntries(11L);
    }

    @Test
    void followerThatHasCommittedTheSnapshot_getsNoFurtherChunk() throws Exception {
        fallBehindSnapshot(MEBI + 1).conflict(0);

        port.next().reply(InstallSnapshotReplyProto.newBuilder().setResult(InstallSnapshotResult.ALREADY_INSTALLED));

        requireEntries(11L);
    }

    @Test
    void laterTermInTheReplyToEntries_endsTheLeadership() throws Exception {
        Request first = lead();

        first.reply(first.appendReply().setResult(AppendResult.NOT_LEADER).setTerm(7));

        awaitStepDown(7);
        assertThat(matchIndex()).isEqualTo(-1);
    }

    @Test
    void laterTermInTheReplyToAChunk_endsTheLeadership() throws Exception {
        fallBehindSnapshot(1).conflict(0);

        port.next()
                .reply(InstallSnapshotReplyProto.newBuilder()
                        .setResult(InstallSnapshotResult.NOT_LEADER)
                        .setTerm(7));

        awaitStepDown(7);
        assertThat(matchIndex()).isEqualTo(-1);
    }

    /** The link takes the time as an argument, so the test need not wait for the timeouts. */
    @Test
    void lastChunk_hasOneMoreSecondForEachTenMegabytes_andTheFollowerCountsAsChecking() throws Exception {
        Request request = fallBehindSnapshot(5 * MEBI);
        request.conflict(0);
        long beforeLast = 0;
        for (request = port.next(); !request.chunk().getDone(); request = port.next()) {
            assertThat(group.hooks.isChecking.getAsBoolean()).isFalse();
            beforeLast = System.nanoTime();
            request.accept();
        }
        assertThat(group.hooks.isChecking.getAsBoolean()).isTrue();

        group.n2.link.abortIfOverdue(beforeLast + Duration.ofMillis(30_500).toNanos());
        request.accept();

        assertThat(port.next().indexes()).containsExactly(11L);
        assertThat(group.hooks.isChecking.getAsBoolean()).isFalse();
    }

    /** The replicator pauses for a second after a failed snapshot. */
    @ParameterizedTest
    @CsvSource({"4, 30001", "5, 30600"})
    @Tag("slow")
    void chunkThatTimesOut_makesTheSnapshotBeginAgain_underANewId(int chunk, long millis) throws Exception {
        fallBehindSnapshot(5 * MEBI).conflict(0);
        for (int i = 1; i < chunk; i++) {
            port.next().accept();
        }
        Request late = port.next();

        group.n2.link.abortIfOverdue(
                System.nanoTime() + Duration.ofMillis(millis).toNanos());

        Request probe = port.nextOfRaft();
        assertThat(group.hooks.isChecking.getAsBoolean()).isFalse();
        probe.conflict(0);
        Request again = port.next();
        assertThat(again.chunk().getRequestIndex()).isZero();
        assertThat(again.chunk().getRequestId()).isNotEqualTo(late.chunk().getRequestId());
    }

    @Test
    void entriesAfterARestoredSnapshot_areSentOnlyToAFollowerThatHasCommittedIt() throws Exception {
        Request probe = leadAfter(TermIndex.valueOf(0, 10), 1);
        assertThat(probe.indexes()).isEmpty();
        probe.conflict(0);
        port.nextOfRaft().conflict(0);
        Request chunk = port.next();
        assertThat(chunk.chunk().getDone()).isTrue();
        chunk.accept();

        probe = port.next();
        probe.reply(probe.appendReply().setResult(AppendResult.SUCCESS).setFollowerCommit(10));

        requireEntries(11L);
    }

    @Test
    void stop_doesNotWaitForAReply_andEndsTheThread() throws Exception {
        Request pending = lead();
        String name = group.n2.replicator.toString();
        Thread thread = Thread.getAllStackTraces().keySet().stream()
                .filter(candidate -> candidate.getName().startsWith(name))
                .findFirst()
                .orElseThrow();

        assertThat(group.n2.replicator.stopAsync()).isCompleted();

        thread.join();
        pending.accept();
        assertThat(matchIndex()).isEqualTo(-1);
    }
}
