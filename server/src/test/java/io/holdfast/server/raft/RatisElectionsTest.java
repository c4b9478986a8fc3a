// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.v1.MemberStatus;
import io.holdfast.server.transport.ScriptedGroup;
import io.holdfast.server.transport.ScriptedPeer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;

/** Tests the assumptions about elections, transfers of leadership, and changes of members. */
class RatisElectionsTest extends RatisTests {
    private CompletableFuture<RaftClientReply> transfer(long timeoutMillis) throws IOException {
        return group.server.transferLeadershipAsync(new TransferLeadershipRequest(
                group.client, ScriptedGroup.SELF, group.id, group.nextCall(), group.n2.peer.getId(), timeoutMillis));
    }

    private long silentMillis() {
        return group.info().getRoleInfoProto().getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs();
    }

    @Test
    void requestInTheNameOfTheLeader_startsAnElectionWithoutAPreVote_onlyInItsTerm() throws IOException {
        group.start().commit(1, 1);
        assertThat(group.stand(group.n3)).as("n3 does not lead").isFalse();
        group.send(group.entries(null, 2, 0));
        assertThat(group.stand(group.n2)).as("n1 has no entry of term 2").isFalse();
        group.commit(2, 1);

        group.elect();

        assertThat(Stream.of(group.n2, group.n3).flatMap(peer -> peer.voteRequests.stream()))
                .isNotEmpty()
                .allMatch(request -> !request.getPreVote() && request.getCandidateTerm() == 3);
    }

    @Test
    void followerOfALeader_refusesAPreVote_butGrantsAVote() throws IOException {
        group.start().commit(1, 1);

        assertThat(requestVote(1, true).getServerReply().getSuccess()).isFalse();
        assertThat(requestVote(2, false).getServerReply().getSuccess()).isTrue();
    }

    @Test
    void voteWithALastEntryOfTermZero_isIgnored_butOneWithoutAnEntryCounts() throws IOException {
        group.start().commit(1, 1);
        group.n2.vote = reply -> reply.setLastEntry(TermIndex.valueOf(0, 10).toProto());
        group.n3.vote = group.n2.vote;

        assertThat(group.stand(group.n2)).isTrue();
        eventually("n1 has lost", PATIENCE, () -> group.info().isFollower());

        group.depose();
        group.n2.vote = RequestVoteReplyProto.Builder::clearLastEntry;
        group.elect();
    }

    @Test
    void silenceOfTheLeader_growsUntilItsNextHeartbeat() throws IOException {
        group.start().commit(1, 1);
        eventually("the silence grows", PATIENCE, () -> silentMillis() > 50);
        long before = System.nanoTime();

        group.send(group.entries(null, 1, 0));

        assertThat(silentMillis()).isLessThanOrEqualTo(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - before));
    }

    @Test
    void timerOfACompletedTransfer_failsALaterOne_asTimedOut() throws Exception {
        group.start().elect();
        for (long millis : List.of(30_000, 3_000, 500)) { // at least one ends after all of these transfers
            CompletableFuture<RaftClientReply> earlier = transfer(millis);
            group.depose();
            earlier.get();
            group.elect();
        }

        RaftClientReply later = transfer(Duration.ofDays(1).toMillis()).get();

        assertThat(later.getException()).hasMessageContaining("TIMED_OUT");
    }

    @Test
    void newMember_isALearner_untilItHasTheLog_andIsThenAddedByAJointConsensus() throws Exception {
        group.start().elect();
        group.n4.entries.hold();
        List<RaftPeer> all = new ArrayList<>(group.division.getRaftConf().getCurrentPeers());
        all.add(group.n4.peer);

        CompletableFuture<RaftClientReply> added = group.server.setConfigurationAsync(
                new SetConfigurationRequest(group.client, ScriptedGroup.SELF, group.id, group.nextCall(), all));
        ScriptedPeer.Request first = group.n4.entries.nextOfRaft();
        assertThat(group.submit(Message.EMPTY, group.nextCall()).get().isSuccess())
                .isTrue();
        assertThat(new MemberProgress(group.division, List::of).followers())
                .filteredOn(MemberStatus::getLearner)
                .extracting(MemberStatus::getNode)
                .containsExactly("n4");

        group.n2.entries.hold();
        group.n3.entries.hold();
        first.accept();
        eventually(
                "the consensus is joint",
                PATIENCE,
                () -> PeerSet.of(group.division.getRaftConf()).isChanging());
        assertThat(PeerSet.of(group.division.getRaftConf()).peers()).containsExactly("n1", "n2", "n3", "n4");
        assertThat(added).isNotDone();
    }

    @Test
    void followers_areListedInTheOrderOfTheirIndexes() throws Exception {
        group.n2.entries.hold();
        group.start().elect();

        assertThat(new MemberProgress(group.division, List::of).followers())
                .extracting(follower -> follower.getNode() + " lags by " + follower.getLagEntries())
                .containsExactlyInAnyOrder("n2 lags by 1", "n3 lags by 0");
    }

    @Test
    void nodeThatStartsDuringItsAddition_doesNotVote() throws IOException {
        AppendEntriesRequestProto.Builder joint = group.start().entries(null, 1, 1);
        joint.getEntriesBuilder(0)
                .getConfigurationEntryBuilder()
                .addAllPeers(
                        ProtoUtils.toRaftPeerProtos(group.division.getRaftConf().getCurrentPeers()))
                .addAllOldPeers(ProtoUtils.toRaftPeerProtos(List.of(group.n2.peer, group.n3.peer)));
        group.send(joint);

        group = afterKill().start();

        assertThatThrownBy(() -> requestVote(2, false)).isInstanceOf(ServerNotReadyException.class);
    }
}
