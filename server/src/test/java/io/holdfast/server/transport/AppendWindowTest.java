// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.transport.ScriptedPeer.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a real leader on a slow network to n2. Its request with entry 0 has no reply yet. */
@Timeout(120)
class AppendWindowTest {
    @RegisterExtension
    private static final ScriptedGroups GROUPS = new ScriptedGroups();

    private ScriptedGroup group;
    private ScriptedPeer.Port port;
    private FollowerInfo follower;
    private Request first;

    @BeforeEach
    void lead() throws Exception {
        group = GROUPS.create();
        RaftServerConfigKeys.Rpc.setTimeoutMin(group.settings, TimeDuration.ONE_SECOND);
        group.n2.networkNanos = Duration.ofHours(1).toNanos();
        port = group.n2.entries;
        port.hold();
        group.start().elect();
        first = port.next();
        follower = group.n2.replicator.getFollower();
    }

    /** Appends entries, each after the leader has put the previous one into a request. */
    private void sendAhead(int count, int bytes) throws IOException {
        for (int i = 0; i < count; i++) {
            Timestamp before = follower.getLastRpcSendTime();
            group.submit(1, bytes);
            eventually(
                    "the entry is sent",
                    ScriptedGroup.PATIENCE,
                    () -> follower.getLastRpcSendTime().compareTo(before) > 0);
        }
    }

    private Request requireEntries(Long... indexes) throws Exception {
        Request request = port.nextOfRaft();
        assertThat(request.indexes()).containsExactly(indexes);
        return request;
    }

    private void awaitMatch(long index) {
        eventually("n2 has entry " + index, ScriptedGroup.PATIENCE, () -> follower.getMatchIndex() == index);
    }

    @Test
    void entries_followBeforeTheReply_countOnlyAfterTheirOwn_andBoundNoStaleness() throws Exception {
        sendAhead(2, 1);
        assertThat(follower.getMatchIndex()).isEqualTo(-1);

        first.accept();
        for (long index = 1; index <= 2; index++) {
            Request ahead = requireEntries(index);
            awaitMatch(index - 1);
            assertThat(ahead.append().getPreviousLog().getIndex()).isEqualTo(index - 1);
            assertThat(ahead.append().getServerRequest().getTimeoutMs()).isEqualTo(Replicator.NEVER_CONFIRMED);
            ahead.accept();
        }
        awaitMatch(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void windowThatIsFull_letsEntriesFormOneRequest(boolean isByBytes) throws Exception {
        int ahead = isByBytes ? 2 : AppendWindow.MAX_REQUESTS - 1;
        sendAhead(ahead, isByBytes ? AppendWindow.BYTES / 2 : 1);
        group.submit(1, 1);
        eventually("n3 has it", ScriptedGroup.PATIENCE, () -> group.log().getLastCommittedIndex() > ahead);
        group.submit(1, 1);

        first.accept();
        for (long index = 1; index <= ahead; index++) {
            requireEntries(index).accept();
        }
        requireEntries(ahead + 1L, ahead + 2L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"conflict", "failure", "lost connection"})
    void afterAFault_laterRepliesConfirmNothing_andTheEntriesAreSentAgain(String fault) throws Exception {
        sendAhead(2, 1);
        first.accept();
        Request second = requireEntries(1L);
        awaitMatch(0);

        switch (fault) {
            case "conflict" -> second.conflict(0);
            case "failure" -> second.fail();
            default ->
                group.n2.link.abortIfOverdue(
                        System.nanoTime() + Duration.ofDays(30).toNanos());
        }

        Request again = port.nextOfRaft();
        if (again.indexes().equals(List.of(2L))) { // from the old connection
            again.accept();
            again = port.nextOfRaft();
        }
        assertThat(again.indexes()).endsWith(1L, 2L);
        assertThat(follower.getMatchIndex()).isZero();
        again.accept();
        awaitMatch(2);
        second.accept();
    }

    @Test
    void laterTerm_endsTheLeadership_andConfirmsNothing() throws Exception {
        sendAhead(2, 1);

        first.reply(first.appendReply().setResult(AppendResult.NOT_LEADER).setTerm(7));

        eventually(
                "n1 steps down",
                ScriptedGroup.PATIENCE,
                () -> group.info().isFollower() && group.info().getCurrentTerm() == 7);
        assertThat(follower.getMatchIndex()).isEqualTo(-1);
    }

    @Test
    void controlLink_boundsTheStaleness_whileAllRequestsAreSentAhead() throws Exception {
        eventually(
                "the first heartbeat ends",
                ScriptedGroup.PATIENCE,
                () -> group.hooks.reportedAt.containsKey(follower.getId()));
        group.n2.control.hold();
        Request oldest = first;
        for (int i = 0; i < 10_000; i++) {
            sendAhead(1, 1);
            oldest.accept();
            oldest = port.next();
            if (group.n2.control.hasNext()) {
                Request request = group.n2.control.next();
                if (request.type() == FrameType.APPEND) {
                    assertThat(request.append().getServerRequest().getTimeoutMs())
                            .isZero();
                    return;
                }
                request.accept();
            }
        }
        throw new AssertionError("the control link has sent no heartbeat");
    }
}
