// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.server.fixture.Configs;
import io.holdfast.statemachine.semaphore.SemaphoreMachine;
import io.holdfast.statemachine.store.Tables;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the report of a client whose lost session has two items and a permit without an acknowledgement. */
class LostOutcomesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final long FIRST_TAKE = 4;
    private static final long ACQUIRE = 6;

    private final LeadingGateway leader = new LeadingGateway(Configs.of("lost", Path.of("unused"), 1));
    private final FakeClient first = new FakeClient();
    private final SessionStream stream = leader.greet(first, Hello.newBuilder().setAcknowledgesAtOnce(true));
    private final SessionKey lost = first.frames.get(0).getWelcome().getSession();
    private long sequence;
    private long queue;
    private long semaphore;

    @BeforeEach
    void take() throws TextFormat.ParseException {
        queue = open("queue {}");
        semaphore = open("semaphore { permits: 1 ownership: OWNERSHIP_NONE }");
        call("queue { object: " + queue + " put { values { integer: 1 } values { integer: 2 } } }");
        call("queue { object: " + queue + " get { max: 1 } }");
        call("queue { object: " + queue + " get { max: 1 } }");
        call("semaphore { object: " + semaphore + " acquire { permits: 1 } }");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private long open(String parameters) throws TextFormat.ParseException {
        return call("open { name: 'o" + sequence + "' parameters { " + parameters + " } }")
                .getOpened()
                .getObject();
    }

    private Reply call(String command) throws TextFormat.ParseException {
        String frame = "requests { requests { command { sequence: " + ++sequence + " " + command + " } } }";
        leader.callOf(stream).onNext(TextFormat.parse(frame, ClientFrame.class));
        eventually("it is answered", PATIENCE, () -> first.frames.size() > sequence);
        return first.frames
                .get((int) sequence)
                .getResults()
                .getResults(0)
                .getOutcome()
                .getDone();
    }

    private FakeClient report(SessionKey key, List<Long> received) {
        FakeClient next = new FakeClient();
        leader.hello(next, Hello.newBuilder().setLostSession(key).addAllLostReceived(received));
        return next;
    }

    private void assertReturned(FakeClient next, long items, long permits) {
        eventually("it is answered", PATIENCE, () -> !next.frames.isEmpty());
        eventually("the lost session has ended", PATIENCE, stream::isClosed);
        synchronized (leader) {
            assertThat(leader.kernel
                            .view()
                            .require(Tables.QUEUES, Tables.QUEUES.key(queue))
                            .getSize())
                    .isEqualTo(items);
            assertThat(leader.kernel
                            .view()
                            .require(SemaphoreMachine.SEMAPHORES, SemaphoreMachine.SEMAPHORES.key(semaphore))
                            .getAvailable())
                    .isEqualTo(permits);
        }
    }

    @Test
    void onlyOutcomesThatAreNotReported_return() {
        assertReturned(report(lost, List.of(FIRST_TAKE, ACQUIRE)), 1, 0);
    }

    @Test
    void report_precedesAnEndThatIsProposedAfterHello() {
        FakeClient next;
        synchronized (leader) { // no entry is applied meanwhile
            next = report(lost, List.of(FIRST_TAKE));
            stream.window.closeSession();
        }
        assertReturned(next, 1, 1);
    }

    @Test
    void report_withAWrongSecret_isIgnored() {
        SessionKey wrong =
                lost.toBuilder().setSecret(ByteString.copyFromUtf8("a guess")).build();
        FakeClient next = report(wrong, List.of(FIRST_TAKE, ACQUIRE));
        eventually("it is welcomed", PATIENCE, () -> !next.frames.isEmpty());
        stream.window.closeSession();

        assertReturned(next, 2, 1);
    }

    @Test
    void report_isAcceptedUpToItsLimit() {
        List<Long> tooMany = LongStream.rangeClosed(0, Limits.LOST_RECEIVED)
                .map(i -> Limits.LOST_RECEIVED - i)
                .boxed()
                .toList();

        assertThat(report(lost, tooMany).frames.get(0).getRefused().getDetail()).contains("the limit is 32768");
        assertReturned(report(lost, tooMany.subList(1, tooMany.size())), 0, 0);
    }
}
