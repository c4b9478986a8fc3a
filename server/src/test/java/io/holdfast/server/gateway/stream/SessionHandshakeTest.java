// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.statemachine.log.OpenSession;
import io.holdfast.statemachine.log.SessionMode;
import io.holdfast.statemachine.rows.SessionRow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests clients that connect again before a busy leader has answered. */
class SessionHandshakeTest {
    private final Configs configs = Configs.of("handshake", Path.of("unused"), 1);
    private final LeadingGateway leader = new LeadingGateway(configs);
    private final Gateway gateway = leader.gateway;
    private final LeaderTerm serving = Objects.requireNonNull(gateway.leaderTerm());

    @AfterEach
    void close() {
        leader.close();
    }

    private SessionStream connected() {
        return leader.connect(new FakeClient());
    }

    private GatewayRequest opening(SessionStream stream) {
        OpenSession open = OpenSession.newBuilder()
                .setTtlNanos(Duration.ofSeconds(10).toNanos())
                .setSecret(ByteString.copyFromUtf8("secret"))
                .build();
        return leader.context.handshake.opening(stream, open);
    }

    private void abandon(SessionStream stream) {
        leader.callOf(stream).onError(new IllegalStateException("the client has gone"));
    }

    /** The field is unsigned, so a client in another language may request more than the maximum of a long. */
    @Test
    void timeToLive_howeverLong_isKeptWithinTheLimit() {
        for (long asked : new long[] {Long.MAX_VALUE, Long.MIN_VALUE, -1}) {
            FakeClient client = new FakeClient();
            leader.greet(client, Hello.newBuilder().setTtlMillis(asked));

            assertThat(client.frames.get(0).getWelcome().getTtlMillis())
                    .isEqualTo(configs.node("n1").sessions().maxTtl().toMillis());
        }
    }

    @Test
    void session_isNotOpened_forAClientThatHasGoneBefore() {
        SessionStream stream = connected();
        abandon(stream);
        RequestBatch works = new RequestBatch(serving, leader.context.delivery);

        works.add(opening(stream));

        assertThat(works.toBatch(ClusterVersions.LATEST).entry().getItemsList()).isEmpty();
    }

    @Test
    void session_isClosedAtOnce_whoseClientHasGoneMeanwhile() {
        SessionStream stream = connected();
        RequestBatch works = new RequestBatch(serving, leader.context.delivery);
        works.add(opening(stream));
        LogBatch batch = works.toBatch(ClusterVersions.LATEST);
        abandon(stream);

        leader.apply(batch).join();

        assertThat(leader.kernel.revision()).isPositive();
        eventually("it is closed", Duration.ofSeconds(10), () -> leader.kernel.sessionCount() == 0);
    }

    @Test
    void stream_thatHasEnded_doesNotTakeTheSessionFromALaterOne() {
        FakeClient client = new FakeClient();
        SessionStream current = leader.greet(client);
        SessionKey key = client.frames.get(0).getWelcome().getSession();
        SessionStream ended = connected();
        abandon(ended);

        leader.context.handshake.hello(
                serving,
                ended,
                Hello.newBuilder()
                        .setVersion(Limits.PROTOCOL_VERSION)
                        .setResume(key)
                        .build());
        SessionStream last = leader.hello(new FakeClient(), Hello.newBuilder());
        eventually("what comes later is done", Duration.ofSeconds(10), () -> last.session() != null);

        assertThat(current.isClosed()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"99, 0", "100, 100", "2599, 2500", "15000, 10000"})
    void welcome_defersByTheSessionsWithoutAConnection_atMostForTheTtl(int unconnected, int millis) {
        SessionRow row =
                SessionRow.newBuilder().setTtl(Duration.ofHours(1).toNanos()).build();
        for (int i = 0; i < unconnected; i++) {
            serving.leases().restore(new SessionId(1_000 + i), row, System.nanoTime());
        }
        leader.greet(new FakeClient());
        FakeClient client = new FakeClient();

        leader.greet(client, Hello.newBuilder().setTtlMillis(10_000));

        assertThat(client.frames.get(0).getWelcome().getDeferMillis()).isEqualTo(millis);
    }

    @Test
    void attached_countsEachConnectedSessionOnce_unlessItMakesSingleCalls() {
        FakeClient client = new FakeClient();
        leader.greet(client);
        SessionKey key = client.frames.get(0).getWelcome().getSession();
        SessionStream resumed =
                leader.greet(new FakeClient(), Hello.newBuilder().setResume(key));
        SessionStream calls = connected();
        calls.identity.carryCalls(SessionMode.CALLS, calls.identity.login(), request -> null);
        leader.context.handshake.hello(
                calls, Hello.newBuilder().setVersion(Limits.PROTOCOL_VERSION).build());
        eventually("it has a session", Duration.ofSeconds(10), () -> calls.session() != null);
        assertThat(leader.context.streams.attached()).isEqualTo(1);

        abandon(calls);
        abandon(resumed);
        assertThat(leader.context.streams.attached()).isZero();
    }

    @Test
    void name_isMeasuredInBytes() {
        assertThat(SessionHandshake.nameProblem("client name", "é".repeat(Limits.CLIENT_NAME_BYTES / 2)))
                .isNull();
        assertThat(SessionHandshake.nameProblem("client name", "é".repeat(Limits.CLIENT_NAME_BYTES / 2) + "x"))
                .isEqualTo("The client name has 257 bytes; the limit is 256.");
    }
}
