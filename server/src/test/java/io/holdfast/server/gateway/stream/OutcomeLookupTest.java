// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Acknowledge;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.Recall;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.Welcome;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Requests;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the outcomes of earlier commands that a resumed session requests. */
class OutcomeLookupTest {

    private final LeadingGateway leader = new LeadingGateway(Configs.of("recalls", Path.of("unused"), 1));

    @AfterEach
    void close() {
        leader.close();
    }

    private static Welcome welcome(FakeClient of) {
        return of.frames.get(0).getWelcome();
    }

    private void send(SessionStream over, Request.Builder... requests) {
        ClientFrame.Builder frame = ClientFrame.newBuilder();
        List.of(requests).forEach(frame.getRequestsBuilder()::addRequests);
        leader.callOf(over).onNext(frame.build());
    }

    private static Request.Builder command(Command command) {
        return Request.newBuilder().setCommand(command);
    }

    private static Request.Builder recall(long sequence) {
        return Request.newBuilder().setRecall(Recall.newBuilder().setSequence(sequence));
    }

    private static List<Result> awaitResults(FakeClient of, int count) {
        eventually(
                "it has its results", Duration.ofSeconds(10), () -> of.results().size() >= count);
        return of.results();
    }

    @Test
    void recall_givesTheOutcome_orSaysThatItWaits_orNothing() {

        FakeClient first = new FakeClient();
        SessionStream stream = leader.greet(first);
        assertThat(welcome(first).getLastSequence()).isZero();
        send(stream, command(Requests.openLock(1, "l")));
        long lock =
                awaitResults(first, 1).get(0).getOutcome().getDone().getOpened().getObject();
        send(
                stream,
                command(Requests.acquire(2, lock)),
                command(Requests.acquire(3, lock)), // waits
                command(Requests.openValue(4, "v").toBuilder()
                        .addAcknowledged(1)
                        .build()));
        assertThat(awaitResults(first, 3)).noneMatch(result -> result.getId() == 3);

        FakeClient second = new FakeClient();
        SessionStream again =
                leader.greet(second, Hello.newBuilder().setResume(welcome(first).getSession()));
        assertThat(welcome(second).getLastSequence()).isEqualTo(4);
        send(again, recall(1), recall(2), recall(3), recall(4), recall(5));

        List<Result> reported = awaitResults(second, 3);
        assertThat(reported).extracting(Result::getId).containsExactly(2L, 3L, 4L);
        assertThat(reported.get(0)).isEqualTo(first.results().get(1));
        assertThat(reported.get(1).hasParked()).isTrue();
        assertThat(reported.get(2)).isEqualTo(first.results().get(2));
    }

    private static Request.Builder acknowledge(Long... sequences) {
        return Request.newBuilder().setAcknowledge(Acknowledge.newBuilder().addAllSequences(List.of(sequences)));
    }

    @Test
    void acknowledgement_goesWithTheNextEntry_inItsPlace() {

        FakeClient client = new FakeClient();
        SessionStream stream = leader.greet(client);
        send(stream, command(Requests.openLock(1, "l")));
        awaitResults(client, 1);
        long entries = leader.kernel.appliedIndex();
        send(stream, acknowledge(1L));
        assertThat(leader.kernel.appliedIndex()).as("it causes none").isEqualTo(entries);

        send(stream, recall(1), command(Requests.openValue(2, "v")));

        assertThat(awaitResults(client, 2)).extracting(Result::getId).containsExactly(1L, 2L);
        send(stream, acknowledge());
        assertThat(client.frames.get(client.frames.size() - 1).getRefused().getDetail())
                .contains("1 to 8192 outcomes");
    }
}
