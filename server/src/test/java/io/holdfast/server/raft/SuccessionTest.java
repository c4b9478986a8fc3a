// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The node is n2. The test gives the verdict of Ratis, so that no election timeout has to pass. */
class SuccessionTest {
    private static final long TERM = 1;
    private static final long LAST = 2;

    @TempDir
    private Path data;

    private ScriptedLeader start(int members) throws IOException {
        ScriptedLeader leader = new ScriptedLeader(data, members);
        leader.commit(TermIndex.INITIAL_VALUE, TERM, LAST);
        suspect(leader.follower, "n1");
        return leader;
    }

    private static void suspect(RaftNode node, String leader) {
        new Candidacy(node).suspect(PeerIds.of(leader, "1").toString());
    }

    private static boolean grants(RaftNode node, String candidate, long lastIndex, boolean isPreVote, boolean verdict)
            throws IOException {
        return ask(node, candidate, lastIndex, isPreVote, verdict)
                .getServerReply()
                .getSuccess();
    }

    private static RequestVoteReplyProto ask(
            RaftNode node, String candidate, long lastIndex, boolean isPreVote, boolean verdict) throws IOException {
        RequestVoteRequestProto.Builder request = RequestVoteRequestProto.newBuilder()
                .setPreVote(isPreVote)
                .setCandidateTerm(TERM)
                .setCandidateLastEntry(TermIndex.valueOf(TERM, lastIndex).toProto());
        request.getServerRequestBuilder()
                .setRequestorId(PeerIds.of(candidate, "1").toByteString());
        RequestVoteReplyProto.Builder reply = RequestVoteReplyProto.newBuilder();
        reply.getServerReplyBuilder().setSuccess(verdict);
        return node.hooks().receiveVote(request.build(), _ -> reply.build());
    }

    @Test
    void followerWithTheSmallerId_standsInPlaceOfTheOther_butOnlyOnce() throws IOException {
        try (ScriptedLeader leader = start(3)) {
            RequestVoteReplyProto reply = ask(leader.follower, "n3", LAST, true, true);

            assertThat(reply.getServerReply().getSuccess()).isFalse();
            assertThat(reply.getTerm()).isEqualTo(TERM + 1);
            assertThat(leader.follower.info().getCurrentTerm()).isEqualTo(TERM + 1);

            assertThat(grants(leader.follower, "n3", LAST, true, true)).isTrue();
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the candidate has a smaller id, 3, n0, 2, true, true",
        "the candidate has a longer log, 3, n3, 3, true, true",
        "the leader is still valid,      3, n3, 2, true, false",
        "the election has begun,         3, n3, 2, false, true",
        "two followers are no majority,  5, n3, 2, true, true"
    })
    void verdictOfRatis_stands(
            String reason, int members, String candidate, long lastIndex, boolean isPreVote, boolean verdict)
            throws IOException {
        try (ScriptedLeader leader = start(members)) {
            assertThat(grants(leader.follower, candidate, lastIndex, isPreVote, verdict))
                    .as(reason)
                    .isEqualTo(verdict);
            assertThat(leader.follower.info().getCurrentTerm()).isEqualTo(TERM);
        }
    }

    @Test
    void leaderThatHasFailedNoProbe_isNotDeposed() throws IOException {
        try (ScriptedLeader leader = start(3)) {
            new Candidacy(leader.follower).suspect(null);
            assertThat(grants(leader.follower, "n3", LAST, true, true)).isTrue();

            suspect(leader.follower, "n0");
            assertThat(grants(leader.follower, "n3", LAST, true, true)).isTrue();
        }
    }

    @Test
    void lastLeader_isNotReplaced() throws IOException {
        try (ScriptedLeader leader = new ScriptedLeader(data)) {
            leader.sender = 2;
            leader.commit(TermIndex.INITIAL_VALUE, TERM, LAST);
            suspect(leader.follower, "n3");

            assertThat(grants(leader.follower, "n3", LAST, true, true)).isTrue();
        }
    }
}
