// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Requests;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests clients that name their lost session when they open a new one. The cluster accepts two sessions. */
class LostSessionTest {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int WAITS = 30;

    private final LeadingGateway leader = new LeadingGateway(
            Configs.of("lost", Path.of("unused"), 1).counts(new NodeConfig.Counts(2, 10, 10, 1, 1, 20_000)));
    private final FakeClient first = new FakeClient();
    private final SessionStream stream = leader.greet(first);
    private final SessionKey lost = first.frames.get(0).getWelcome().getSession();

    /** Client that stores the number of rows in some tables at the time of Welcome. */
    private final class Successor extends FakeTransport<ServerFrame> {
        private final Map<String, Integer> left = new TreeMap<>();

        @Override
        public void onNext(ServerFrame frame) {
            for (Table<?> table : List.of(Tables.SESSIONS, Tables.SESSION_ENDS, Tables.PARKED, Tables.HOLDINGS)) {
                left.put(
                        table.toString(),
                        leader.kernel.view().scan(table, table.key(), 100).size());
            }
            super.onNext(frame);
        }
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private static Hello hello(SessionKey lost) {
        return Hello.newBuilder()
                .setVersion(Limits.PROTOCOL_VERSION)
                .setLostSession(lost)
                .build();
    }

    private SessionStream connect(FakeTransport<ServerFrame> client, SessionKey lost) {
        return leader.hello(client, hello(lost).toBuilder());
    }

    /** Acquires a lock, and waits for it many more times. */
    private void waitForMuch() {
        leader.send(stream, Requests.openLock(1, "lock"));
        eventually("the lock is there", PATIENCE, () -> first.frames.size() == 2);
        long lock = first.frames
                .get(1)
                .getResults()
                .getResults(0)
                .getOutcome()
                .getDone()
                .getOpened()
                .getObject();
        for (int i = 0; i <= WAITS; i++) {
            leader.send(stream, Requests.acquire(2 + i, lock));
        }
        eventually(
                "all are applied",
                PATIENCE,
                () -> leader.gateway.log().batcher().isIdle());
    }

    @Test
    void nextSession_isWelcomed_whenNothingIsLeftOfTheLostOne_howeverManyEntriesThatTakes() {
        waitForMuch();
        assertThat(leader.kernel.view().scan(Tables.PARKED, Tables.PARKED.key(), 100))
                .hasSize(WAITS);
        long before = leader.kernel.appliedIndex();
        leader.work = 1;
        Successor next = new Successor();

        connect(next, lost);

        eventually("it is welcomed", PATIENCE, () -> !next.frames.isEmpty());
        assertThat(next.frames.get(0).getWelcome().getSession().getSession()).isGreaterThan(lost.getSession());
        assertThat(next.left)
                .containsOnly(
                        Map.entry(Tables.SESSIONS.toString(), 1),
                        Map.entry(Tables.SESSION_ENDS.toString(), 0),
                        Map.entry(Tables.PARKED.toString(), 0),
                        Map.entry(Tables.HOLDINGS.toString(), 0));
        assertThat(leader.kernel.appliedIndex() - before).isGreaterThan(WAITS);
        assertThat(first.frames.get(first.frames.size() - 1).getSessionEnded().getReason())
                .isEqualTo(SessionEnded.Reason.CLOSED);
    }

    @Test
    void clientThatTriesAgain_isWelcomedOverItsLastConnection() {
        waitForMuch();
        leader.work = 1;
        FakeClient impatient = new FakeClient();
        Successor next = new Successor();

        synchronized (leader) { // no entry is applied meanwhile, so the first connection is not welcomed
            SessionStream abandoned = connect(impatient, lost);
            leader.callOf(abandoned).onError(new IllegalStateException("the client does not wait any longer"));
            connect(next, lost);
        }

        eventually("it is welcomed", PATIENCE, () -> !next.frames.isEmpty());
        assertThat(next.frames.get(0).hasWelcome()).isTrue();
        eventually("there is no other session", PATIENCE, () -> leader.kernel.sessionCount() == 1);
    }

    @Test
    void lostSession_isEnded_evenIfItsClientHasGoneMeanwhile() {
        SessionStream gone = leader.connect(new FakeClient());
        leader.callOf(gone).onError(new IllegalStateException("the client has gone"));

        leader.context.handshake.hello(Objects.requireNonNull(leader.gateway.leaderTerm()), gone, hello(lost));

        eventually("it has ended", PATIENCE, () -> leader.kernel.sessionCount() == 0);
    }

    @Test
    void lostSession_withAWrongSecretOrId_isIgnored() {
        SessionKey wrong =
                lost.toBuilder().setSecret(ByteString.copyFromUtf8("a guess")).build();
        FakeClient second = new FakeClient();
        SessionStream opened = connect(second, wrong);
        eventually("it is welcomed", PATIENCE, () -> opened.session() != null);
        assertThat(stream.isClosed()).isFalse();
        assertThat(leader.kernel.sessionCount()).isEqualTo(2);
        opened.window.closeSession();
        eventually("there is room", PATIENCE, () -> leader.kernel.sessionCount() == 1);

        SessionStream third =
                connect(new FakeClient(), lost.toBuilder().setSession(999).build());

        eventually("it is welcomed", PATIENCE, () -> third.session() != null);
        assertThat(stream.isClosed()).isFalse();
    }

    /** After an outage, all clients return at the same time, while their lost sessions still count. */
    @Test
    void clientsOfAFullCluster_comeBack() {
        leader.greet(new FakeClient());
        assertThat(leader.kernel.sessionCount()).isEqualTo(2);
        FakeClient next = new FakeClient();

        connect(next, lost);

        eventually("it is answered", PATIENCE, () -> !next.frames.isEmpty());
        assertThat(next.frames.get(0).hasWelcome()).isTrue();
        assertThat(leader.kernel.sessionCount()).isEqualTo(2);
    }
}
