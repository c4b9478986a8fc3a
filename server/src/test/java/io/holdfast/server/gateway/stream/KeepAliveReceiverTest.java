// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.KeepAlive;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionKeepAlive;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.gateway.log.EntryPace;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.gateway.log.LogClock;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.server.raft.ReplicatedLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests keep-alives over separate streams. The test commits the entries. */
class KeepAliveReceiverTest {

    private final BlockingQueue<Runnable> appended = new LinkedBlockingQueue<>();
    private final LeadingGateway leader = new LeadingGateway(Configs.of("keep-alives", Path.of("unused"), 1));
    private final Gateway gateway = leader.gateway;
    private final FakeClient client = new FakeClient();
    private final FakeTransport<KeepAliveAnswer> answers = new FakeTransport<>();
    private SessionStream stream;
    private SessionKey key;

    private CompletableFuture<Void> append(LogBatch batch) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        appended.add(() -> done.complete(leader.apply(batch).join()));
        return done;
    }

    /** Appends one more entry, and commits all entries in flight. */
    private void pulse() throws InterruptedException {
        gateway.log().batcher().pulse();
        while (!gateway.log().batcher().isIdle()) {
            Runnable entry = appended.poll(10, TimeUnit.MILLISECONDS);
            if (entry != null) {
                entry.run();
            }
        }
    }

    @BeforeEach
    void open() throws InterruptedException {
        gateway.leadership().leadershipGained(1, leader.kernel, this::append);
        stream = connect(client, Hello.newBuilder());
        key = client.frames.get(0).getWelcome().getSession();
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private SessionStream connect(FakeClient by, Hello.Builder hello) throws InterruptedException {
        SessionStream connected = leader.hello(by, hello);
        pulse();
        assertThat(by.frames).anyMatch(ServerFrame::hasWelcome);
        return connected;
    }

    private SessionKeepAlive keepAlive(long nonce) {
        return SessionKeepAlive.newBuilder().setSession(key).setNonce(nonce).build();
    }

    @Test
    void keepAlive_isAnswered_onlyOnceAnEntryThatWasAppendedLaterIsCommitted() throws InterruptedException {
        StreamObserver<SessionKeepAlive> own = gateway.service().keepAlive(answers);
        gateway.log().batcher().pulse(); // an entry that was appended before
        Runnable before = appended.poll(10, TimeUnit.SECONDS);
        own.onNext(keepAlive(7));
        before.run();
        assertThat(answers.frames).isEmpty();

        pulse();
        assertThat(answers.frames)
                .singleElement()
                .satisfies(answer -> assertThat(answer.getNonce()).isEqualTo(7));

        own.onNext(SessionKeepAlive.newBuilder().setNonce(8).build()); // only the first message has the key
        pulse();
        assertThat(answers.frames).hasSize(2);
    }

    @Test
    void stream_ofAWrongSecret_orOfAnUnknownSession_isRefused() {
        FakeTransport<KeepAliveAnswer> thief = new FakeTransport<>();
        gateway.service()
                .keepAlive(thief)
                .onNext(SessionKeepAlive.newBuilder()
                        .setSession(key.toBuilder().setSecret(ByteString.copyFrom(new byte[16])))
                        .build());
        assertThat(thief.status.getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);

        FakeTransport<KeepAliveAnswer> stray = new FakeTransport<>();
        gateway.service()
                .keepAlive(stray)
                .onNext(SessionKeepAlive.newBuilder()
                        .setSession(key.toBuilder().setSession(4_711))
                        .build());
        assertThat(stray.status.getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(gateway.log().batcher().isWaiting())
                .as("nothing of theirs waits")
                .isFalse();
    }

    @Test
    void newerStream_endsTheOlder() throws InterruptedException {
        gateway.service().keepAlive(answers).onNext(keepAlive(1));
        FakeTransport<KeepAliveAnswer> newer = new FakeTransport<>();
        gateway.service().keepAlive(newer).onNext(keepAlive(2));

        assertThat(answers.status.getCode()).isEqualTo(Status.Code.ABORTED);
        pulse();
        assertThat(answers.frames).isEmpty();
        assertThat(newer.frames).hasSize(1);
    }

    @Test
    void sessionThatEnds_whileItsStreamProvesItself_keepsNoStream() {
        FakeTransport<KeepAliveAnswer> older = new FakeTransport<>() {
            @Override
            public void onError(Throwable failure) {
                gateway.leaderTerm().leases().remove(new SessionId(key.getSession()));
            }
        };
        gateway.service().keepAlive(older).onNext(keepAlive(1));
        gateway.service().keepAlive(answers).onNext(keepAlive(2));

        assertThat(answers.status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void stream_thatHasSentItsKey_isNotEndedAsSilent() {
        gateway.service().keepAlive(answers).onNext(keepAlive(1));
        for (int i = 0; i <= NodeConfig.Counts.DEFAULT.unopenedConnections(); i++) {
            gateway.service().keepAlive(new FakeTransport<>());
        }

        assertThat(answers.completed).isFalse();
    }

    @Test
    void sessionWhoseConnectionIsGone_isNotConfirmed_orItsClientWouldCountLongerThanTheLeader()
            throws InterruptedException {
        StreamObserver<SessionKeepAlive> own = gateway.service().keepAlive(answers);
        own.onNext(keepAlive(1));
        leader.callOf(stream).onCompleted();

        assertThat(answers.completed).isTrue();
        gateway.service().keepAlive(answers).onNext(keepAlive(2)); // the session exists, but has no connection
        pulse();
        assertThat(answers.frames).isEmpty();
    }

    @Test
    void sessionThatIsTakenUpByAnotherConnection_getsAnotherStreamToo() throws InterruptedException {
        gateway.service().keepAlive(answers).onNext(keepAlive(1));
        connect(new FakeClient(), Hello.newBuilder().setResume(key));
        assertThat(answers.status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void nodeThatLeadsNoMore_endsAllStreams_andTakesNone() {
        gateway.service().keepAlive(answers).onNext(keepAlive(1));
        gateway.leadership().leadershipLost(1);
        eventually("it is ended", Duration.ofSeconds(10), () -> answers.completed);
        assertThat(answers.status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);

        FakeTransport<KeepAliveAnswer> late = new FakeTransport<>();
        gateway.service().keepAlive(late).onNext(keepAlive(2));
        assertThat(late.status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @Test
    void keepAlives_aboveTheLimit_areNotAnswered() throws InterruptedException {
        StreamObserver<SessionKeepAlive> own = gateway.service().keepAlive(answers);
        for (int i = 1; i <= 1_000; i++) {
            own.onNext(keepAlive(i));
            leader.callOf(stream)
                    .onNext(ClientFrame.newBuilder()
                            .setKeepAlive(KeepAlive.newBuilder().setNonce(i))
                            .build());
        }
        pulse();
        assertThat(answers.frames).hasSize(KeepAliveReceiver.UNANSWERED);
        assertThat(client.frames.stream().filter(ServerFrame::hasKeepAlive)).hasSize(KeepAliveReceiver.UNANSWERED);
    }

    /** Returns the current term with a log whose rounds succeed at once. */
    private LeaderTerm termWithRounds() {
        LeaderTerm now = gateway.leaderTerm();
        ReplicatedLog log = new ReplicatedLog() {
            @Override
            public CompletableFuture<Void> append(LogBatch batch) {
                throw new AssertionError("a keep-alive must not need the disk");
            }

            @Override
            public CompletableFuture<Void> confirmTerm() {
                return CompletableFuture.completedFuture(null);
            }
        };
        return new LeaderTerm(
                now.term(), leader.kernel, log, new LogClock(0), now.leases(), new EntryPace(System::nanoTime));
    }

    @Test
    void rounds_answerAnyNumberOfKeepAlives_andLeaveNoCallback() {
        LeaderTerm term = termWithRounds();
        StreamObserver<SessionKeepAlive> own = gateway.service().keepAlive(answers);
        for (int round = 1; round <= 2; round++) {
            int sent = round * KeepAliveReceiver.UNANSWERED;
            for (int i = 0; i < KeepAliveReceiver.UNANSWERED; i++) {
                own.onNext(keepAlive(sent + i));
            }
            eventually("a round answers them", Duration.ofSeconds(10), () -> {
                gateway.log().confirmations().tick(term);
                return answers.frames.size() == sent && !gateway.log().batcher().isWaiting();
            });
        }
    }

    @Test
    void closedStream_leavesNoCallback() {
        StreamObserver<SessionKeepAlive> own = gateway.service().keepAlive(answers);
        own.onNext(keepAlive(1));
        assertThat(gateway.log().batcher().isWaiting()).isTrue();

        own.onCompleted();
        gateway.log().confirmations().tick(gateway.leaderTerm());
        assertThat(gateway.log().batcher().isWaiting()).isFalse();
    }

    @Test
    void client_thatDoesNotReadItsAnswers_hasTheLastOneKept() throws InterruptedException {
        answers.ready = false;
        StreamObserver<SessionKeepAlive> own = gateway.service().keepAlive(answers);
        own.onNext(keepAlive(1));
        own.onNext(keepAlive(2));
        pulse();
        assertThat(answers.frames).isEmpty();
        answers.drain();
        assertThat(answers.frames)
                .singleElement()
                .satisfies(answer -> assertThat(answer.getNonce()).isEqualTo(2));
    }

    @Test
    void idleLeader_answersAfterARoundAtTheNextTick_orAfterABatchIfTheRoundFails() throws InterruptedException {
        StreamObserver<SessionKeepAlive> own = gateway.service().keepAlive(answers);
        own.onNext(keepAlive(1));
        gateway.log().confirmations().tick(termWithRounds(), gateway.log().batcher());
        assertThat(answers.frames).hasSize(1);
        assertThat(gateway.log().batcher().isIdle()).isTrue();

        own.onNext(keepAlive(2));
        gateway.log().confirmations().tick(gateway.leaderTerm(), gateway.log().batcher());
        assertThat(answers.frames).hasSize(1);
        appended.poll(10, TimeUnit.SECONDS).run();
        assertThat(answers.frames).hasSize(2);
    }
}
