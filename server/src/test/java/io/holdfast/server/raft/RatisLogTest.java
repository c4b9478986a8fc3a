// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.transport.RecordingMachine.Call;
import io.holdfast.server.transport.ScriptedGroup;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Test;

/** Tests the assumptions about appending and applying entries. */
class RatisLogTest extends RatisTests {
    @Test
    void follower_repliesAfterTheSync_butConfirmsARepeatedRequestAtOnce() throws Exception {
        group.start().commit(1, 1);
        AppendEntriesRequestProto request =
                group.entries(group.last(), 1, 1).setLeaderCommit(1).build();
        CompletableFuture<Void> sync = holdSync();

        CompletableFuture<AppendEntriesReplyProto> first = group.server.appendEntriesAsync(request);
        group.machine.await("flush");
        AppendEntriesReplyProto repeated =
                group.server.appendEntriesAsync(request).get();

        assertThat(repeated.getMatchIndex()).isOne();
        assertThat(first).isNotDone();
        assertThat(group.log().getFlushIndex()).isZero();
        assertThat(group.log().getLastCommittedIndex()).isZero();
        sync.complete(null);
        assertThat(first.get().getMatchIndex()).isOne().isEqualTo(group.log().getFlushIndex());
    }

    @Test
    void leader_commitsNothingThatItHasNotSynced() throws Exception {
        group.start().elect();
        CompletableFuture<Void> sync = holdSync();

        CompletableFuture<RaftClientReply> reply = group.submit(Message.EMPTY, group.nextCall());
        eventually(
                "both followers have it",
                PATIENCE,
                () -> Arrays.equals(group.info().getFollowerMatchIndices(), new long[] {1, 1}));

        assertThat(group.log().updateCommitIndex(1, 1, true)).isFalse();
        assertThat(reply).isNotDone();
        sync.complete(null);
        assertThat(reply.get().isSuccess()).isTrue();
    }

    @Test
    void heartbeat_withoutAPreviousEntry_fitsAnyLog_andCommitsNothing() throws IOException {
        group.start().send(group.entries(null, 1, 3));

        AppendEntriesReplyProto reply = group.send(group.entries(null, 2, 0));

        assertThat(reply.getResult()).isEqualTo(AppendResult.SUCCESS);
        assertThat(reply.getFollowerCommit()).isEqualTo(-1);
        assertThat(group.last()).isEqualTo(TermIndex.valueOf(1, 2));
    }

    @Test
    void conflict_namesTheIndexToContinueAt() throws IOException {
        group.start().commit(1, 3);
        group.send(group.entries(group.last(), 1, 3));

        assertThat(Stream.of(TermIndex.valueOf(1, 9), TermIndex.valueOf(2, 4), TermIndex.valueOf(1, 0))
                        .map(previous -> group.entries(previous, 2, 1)))
                .as("after the end, after another term, and within the committed entries")
                .extracting(request -> group.send(request))
                .allMatch(reply -> reply.getResult() == AppendResult.INCONSISTENCY && reply.getFollowerCommit() == 2)
                .extracting(AppendEntriesReplyProto::getNextIndex)
                .containsExactly(6L, 4L, 3L);
    }

    @Test
    void entriesAfterAnUnknownEntryOfTermZero_failInsteadOfAConflict() throws IOException {
        TermIndex restored = TermIndex.valueOf(0, 10);
        group.start();

        assertThatThrownBy(() -> group.send(group.entries(restored, 1, 1))).isInstanceOf(IOException.class);
        assertThat(group.send(group.entries(restored, 1, 0)).getResult()).isEqualTo(AppendResult.INCONSISTENCY);
    }

    @Test
    void request_isCheckedForItsGroup_butNotForItsReceiver() throws IOException {
        AppendEntriesRequestProto.Builder request = group.start().entries(null, 1, 0);

        request.getServerRequestBuilder().setReplyId(group.n4.peer.getId().toByteString());
        assertThat(group.send(request).getResult()).isEqualTo(AppendResult.SUCCESS);

        request.getServerRequestBuilder().setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.randomId()));
        assertThatThrownBy(() -> group.send(request)).isInstanceOf(GroupMismatchException.class);
    }

    @Test
    void submittedEntry_isAppendedByItsCaller_andAppliedWithTheSameObject_beforeTheReply() throws Exception {
        Message message = Message.valueOf("batch");
        group.start().elect();

        CompletableFuture<RaftClientReply> reply = group.submit(message, group.nextCall());

        assertThat(group.log().getNextIndex()).isEqualTo(2);
        assertThat(group.machine.await("startTransaction").thread()).isSameAs(Thread.currentThread());
        assertThat(reply.get().isSuccess()).isTrue();
        Call applied = group.machine.calls("applyTransaction").get(0);
        assertThat(((TransactionContext) applied.argument()).getStateMachineContext())
                .isSameAs(message);
    }

    @Test
    void knownPairOfClientAndCall_isAnsweredWithoutAnEntry() throws Exception {
        RaftServerConfigKeys.RetryCache.setExpiryTime(group.settings, TimeDuration.ONE_DAY);
        group.start().elect().submit(Message.EMPTY, 7).get();

        assertThat(group.submit(Message.valueOf("another"), 7).get().isSuccess())
                .isTrue();

        assertThat(group.log().getNextIndex()).isEqualTo(2);
    }

    @Test
    void newLeader_isReady_afterAllEarlierEntries_onTheThreadThatAppliesThem() throws IOException {
        group.start().send(group.entries(null, 1, 2));

        Call ready = group.elect().machine.await("notifyLeaderReady");

        assertThat(group.machine.calls)
                .filteredOn(call -> call.thread() == ready.thread())
                .noneMatch(Call::holdsServerLock)
                .extracting(Call::method)
                .containsExactly("applyTransaction", "applyTransaction", "notifyLeaderReady");
    }

    @Test
    void deposedLeader_isNotifiedUnderTheLock_inItsOwnTerm_andItsAppendsFail() throws Exception {
        group.start().elect();
        group.n2.entries.hold();
        group.n3.entries.hold();
        CompletableFuture<RaftClientReply> pending = group.submit(Message.EMPTY, group.nextCall());

        group.depose();

        Call lost = group.machine.await("notifyNotLeader");
        assertThat(lost.holdsServerLock()).isTrue();
        assertThat(lost.term()).isOne();
        assertThat(pending.get().isSuccess()).isFalse();
    }

    @Test
    void start_appliesTheEntriesAfterTheLatestSnapshot() throws IOException {
        group.start().commit(1, 5);
        ScriptedGroup next = afterKill();
        next.machine.snapshot = snapshot(1, 2);

        next.start().commit(1, 1);

        assertThat(next.machine.calls("applyTransaction"))
                .extracting(call ->
                        ((TransactionContext) call.argument()).getLogEntry().getIndex())
                .containsExactly(3L, 4L, 5L);
    }

    @Test
    void failedWrite_isReported_andDoesNotCloseTheServer() throws IOException {
        group.start().commit(1, 1);
        holdSync().completeExceptionally(new IOException("no space"));

        assertThatThrownBy(() -> group.send(group.entries(group.last(), 1, 1))).isInstanceOf(IOException.class);

        assertThat((Throwable) group.machine.await("notifyLogFailed").argument())
                .hasMessageContaining("no space");
        assertThat(group.info().isAlive()).isTrue();
    }

    @Test
    void exceptionOfTheStateMachine_closesTheServer_whichReportsIt() throws IOException {
        group.machine.during.put("applyTransaction", () -> {
            throw new IllegalStateException("scripted failure");
        });

        group.start().send(group.entries(null, 1, 1).setLeaderCommit(0));

        eventually("the server has closed itself", PATIENCE, () -> !group.info().isAlive());
    }
}
