// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node is n2. The test gives the verdict of Ratis, so that no election timeout has to pass. */
class SuccessionTest {
    private static final long TERM = 1;
    private static final long LAST = 2;
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final RequestVoteRequestProto.Builder request = RequestVoteRequestProto.newBuilder()
            .setPreVote(true)
            .setCandidateTerm(TERM)
            .setCandidateLastEntry(TermIndex.valueOf(TERM, LAST).toProto());

    @TempDir
    private Path data;

    private ScriptedLeader leader;
    private ServerSocket candidate;
    private RaftNode node;
    private boolean verdict = true;
    private Runnable duringVerdict = () -> {};

    private void start() throws IOException {
        start(3, 1, 3);
    }

    private void start(int members, int leaderNumber, int candidateNumber) throws IOException {
        leader = new ScriptedLeader(data, members);
        leader.sender = leaderNumber - 1;
        leader.commit(TermIndex.INITIAL_VALUE, TERM, LAST);
        node = leader.follower;
        suspect("n" + leaderNumber, MINUTE);
        RaftPeer peer = node.peers().stream()
                .filter(each -> PeerIds.node(each.getId()).equals("n" + candidateNumber))
                .findAny()
                .orElseThrow();
        candidate = new ServerSocket();
        candidate.bind(node.hooks().addressOf(peer).resolve());
        request.getServerRequestBuilder().setRequestorId(peer.getId().toByteString());
    }

    @AfterEach
    void close() throws IOException {
        candidate.close();
        leader.close();
    }

    private void suspect(String name, Duration age) {
        node.hooks().succession().suspect(PeerIds.of(name, "1").toString(), System.nanoTime() - age.toNanos());
    }

    private void trust() {
        new Candidacy(node).suspect(null);
    }

    private RequestVoteReplyProto ask() throws IOException {
        RequestVoteReplyProto.Builder reply =
                RequestVoteReplyProto.newBuilder().setTerm(node.info().getCurrentTerm());
        reply.getServerReplyBuilder().setSuccess(verdict);
        return node.hooks().receiveVote(request.build(), _ -> {
            duringVerdict.run();
            return reply.build();
        });
    }

    private void requireOwnElection() throws IOException {
        RequestVoteReplyProto reply = ask();
        assertThat(reply.getServerReply().getSuccess()).isFalse();
        assertThat(reply.getTerm()).isEqualTo(TERM + 1);
        assertThat(node.info().getCurrentTerm()).isEqualTo(TERM + 1);
    }

    private void requireVerdictOfRatis() throws IOException {
        assertThat(ask().getServerReply().getSuccess()).isEqualTo(verdict);
        assertThat(node.info().getCurrentTerm()).isEqualTo(TERM);
    }

    @Test
    void followerWithTheSmallerId_standsInPlaceOfTheOther_butOnlyOnce() throws IOException {
        start();
        suspect("n1", MINUTE.negated()); // a further probe keeps the age
        duringVerdict = this::trust;
        requireOwnElection();

        suspect("n1", MINUTE);
        request.setCandidateTerm(TERM + 1);
        assertThat(ask().getServerReply().getSuccess()).isTrue();
    }

    @Test
    void grant_isWithdrawn_ifTheProbeHasBegunAnElectionMeanwhile() throws IOException {
        start();
        duringVerdict = () -> new Candidacy(node).stand(PeerIds.of("n1", "1").toString());
        requireOwnElection();
    }

    @Test
    void leader_isNotDeposed_withoutAnOldSuspicionOfIt() throws IOException {
        start();
        trust();
        requireVerdictOfRatis();
        suspect("n0", MINUTE);
        requireVerdictOfRatis();
        suspect("n1", MINUTE.negated());
        requireVerdictOfRatis();
    }

    @Test
    void refusalOfRatis_andARealVote_areUnchanged() throws IOException {
        start();
        verdict = false;
        requireVerdictOfRatis();
        verdict = true;
        request.setPreVote(false);
        requireVerdictOfRatis();
    }

    @Test
    void candidateWithALaterTermOrLog_isNotReplaced() throws IOException {
        start();
        request.setCandidateTerm(TERM + 1);
        requireVerdictOfRatis();
        request.setCandidateTerm(TERM).getCandidateLastEntryBuilder().setIndex(LAST + 1);
        requireVerdictOfRatis();
    }

    @Test
    void unreachableCandidate_isNotReplaced() throws IOException {
        start();
        candidate.close();
        requireVerdictOfRatis();
    }

    @Test
    void candidateWithASmallerId_isNotReplaced() throws IOException {
        start(3, 3, 1);
        requireVerdictOfRatis();
    }

    @Test
    void lastLeader_isNotReplaced() throws IOException {
        start(3, 3, 3);
        requireVerdictOfRatis();
    }

    @Test
    void twoOfFiveVoters_forceNoElection() throws IOException {
        start(5, 1, 3);
        requireVerdictOfRatis();
    }
}
