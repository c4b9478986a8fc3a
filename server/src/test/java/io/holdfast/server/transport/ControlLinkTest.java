// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.transport.ScriptedPeer.Request;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the control link of a real leader to n2, while n2 does not answer the first request with entries. */
@Timeout(120)
class ControlLinkTest {
    @RegisterExtension
    private static final ScriptedGroups GROUPS = new ScriptedGroups();

    private ScriptedGroup group;
    private ScriptedPeer.Port port;

    @BeforeEach
    void create() throws IOException {
        group = GROUPS.create();
        port = group.n2.control;
        port.hold();
        group.n2.entries.hold();
    }

    /** Elects the leader, answers its first heartbeat, and returns the request that tests the idle link. */
    private Request lead() throws Exception {
        group.start().elect();
        port.next().accept();
        return nextForTerm();
    }

    private Request nextForTerm() throws InterruptedException {
        Request request = port.next();
        assertThat(request.type()).isEqualTo(FrameType.TERM);
        return request;
    }

    /** Begins a round that needs n2. */
    private CompletableFuture<Void> round() {
        List<RaftPeerId> voters = List.of(ScriptedGroup.SELF, group.n2.peer.getId());
        return SocketRpc.roundsOf(group.division).begin(1, ScriptedGroup.SELF, voters, () -> true);
    }

    private void awaitStepDown(long term) {
        eventually(
                "n1 steps down",
                ScriptedGroup.PATIENCE,
                () -> group.info().isFollower() && group.info().getCurrentTerm() == term);
    }

    @Test
    void heartbeats_continueWhileEntriesWait_andAfterAFailure_andCommitNothing() throws Exception {
        group.withHeartbeats().start().elect();
        port.nextOfRaft().fail();

        for (int i = 0; i < 3; i++) {
            Request heartbeat = port.nextOfRaft();
            assertThat(heartbeat.indexes()).isEmpty();
            assertThat(heartbeat.append().hasPreviousLog()).isFalse();
            assertThat(heartbeat.append().getLeaderCommit()).isEqualTo(-1);
            heartbeat.accept();
        }

        assertThat(group.log().getLastCommittedIndex()).isZero();
        assertThat(group.n2.replicator.getFollower().getMatchIndex()).isEqualTo(-1);
    }

    @Test
    void lateReplyToAHeartbeat_showsTheTermForTheTimeOfTheRequest() throws Exception {
        group.start().elect();
        Request heartbeat = port.next();
        long received = System.nanoTime();

        heartbeat.accept();

        nextForTerm();
        assertThat(group.hooks.reportedAt.get(group.n2.peer.getId()) - received).isNegative();
    }

    @Test
    void silentFollower_isReportedToTheStateMachine() throws Exception {
        group.start().elect(); // Ratis counts a new follower as silent for the maximum election timeout
        port.next();

        assertThat(group.machine.calls("notifyFollowerSlowness"))
                .extracting(RecordingMachine.Call::argument)
                .contains(group.n2.peer.getId());
    }

    @Test
    void round_countsOnlyARequestThatWasSentAfterItBegan_andIsRepeatedAfterAFailure() throws Exception {
        Request earlier = lead();
        CompletableFuture<Void> round = round();

        earlier.accept();
        nextForTerm().fail();
        Request again = nextForTerm();
        assertThat(round).isNotDone();
        again.reply(TermIndexProto.newBuilder().setTerm(1));

        round.get();
    }

    @Test
    void round_wakesAnIdleLink() throws Exception {
        lead().accept();

        for (int i = 0; i < 10; i++) {
            CompletableFuture<Void> round = round();
            do {
                nextForTerm().accept();
                // On a slow machine, the request may have been one that tests the idle link.
                eventually("the reply has an effect", ScriptedGroup.PATIENCE, () -> round.isDone() || port.hasNext());
            } while (!round.isDone());
            assertThat(round).isCompleted();
        }
    }

    @Test
    void idleLink_isProbedAgainBeforeTheNextHeartbeat_andAFailedProbeReportsNoRoom() throws Exception {
        lead().reply(TermIndexProto.newBuilder().setTerm(1).setIndex(FrameType.HAS_ROOM));
        Request second = nextForTerm();
        assertThat(group.hooks.hasRoom).containsEntry(group.n2.peer.getId(), true);

        second.fail();

        nextForTerm();
        assertThat(group.hooks.hasRoom).containsEntry(group.n2.peer.getId(), false);
    }

    @Test
    void laterTermInARound_failsIt_andEndsTheLeadership() throws Exception {
        Request earlier = lead();
        CompletableFuture<Void> round = round();
        earlier.accept();

        nextForTerm().reply(TermIndexProto.newBuilder().setTerm(7));

        assertThatThrownBy(round::get).hasMessageContaining("the leader or the members have changed");
        awaitStepDown(7);
    }

    @Test
    void laterTermInTheReplyToAHeartbeat_endsTheLeadership() throws Exception {
        group.start().elect();
        Request heartbeat = port.next();

        heartbeat.reply(
                heartbeat.appendReply().setResult(AppendResult.NOT_LEADER).setTerm(7));

        awaitStepDown(7);
    }

    @Test
    void blockedWriteOfEntries_isAbortedAfterItsTimeout() throws Exception {
        group.withHeartbeats().start().elect();
        try (ServerSocket frozen =
                        new ServerSocket(0, 1, ScriptedGroup.ANY_PORT.resolve().getAddress());
                PeerLink blocked =
                        ScriptedGroup.linkTo(new Endpoint(ScriptedGroup.ANY_PORT.host(), frozen.getLocalPort()));
                PeerLink link = ScriptedGroup.linkTo(group.n3.control.address())) {
            new ControlLink(group.n3.replicator, group.hooks, link, blocked, new LeadershipRounds(), group.n3.delay)
                    .start();
            BytesValue large = BytesValue.of(ByteString.copyFrom(new byte[20 << 20]));

            assertThatThrownBy(() -> blocked.call(FrameType.APPEND, large, 1)).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void stop_failsTheRound_andEndsTheThread_whileARequestWaits() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        lead();
        Thread thread = Thread.getAllStackTraces().keySet().stream()
                .filter(candidate -> candidate.getName().equals("control-n2") && !before.contains(candidate))
                .findFirst()
                .orElseThrow();
        CompletableFuture<Void> round = round();

        group.n2.replicator.stopAsync().get();

        assertThat(round).isCompletedExceptionally();
        thread.join();
    }

    @Test
    void heartbeat_servesARoundThatBeganBeforeIt() throws Exception {
        group.start().elect();
        Request earlier = port.next();
        CompletableFuture<Void> round = round();
        earlier.fail();
        Request heartbeat = port.next();
        assertThat(heartbeat.indexes()).isEmpty();
        heartbeat.accept();
        round.get();
    }
}
