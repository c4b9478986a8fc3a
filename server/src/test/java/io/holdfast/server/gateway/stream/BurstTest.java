// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.protocol.v1.Welcome;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.gateway.admission.RequestRate;
import io.holdfast.server.gateway.log.EntryPace;
import io.holdfast.server.gateway.log.WorkEstimates;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.statemachine.log.LogItem;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a gateway and its state machine under the bursts of several sessions. Delays are counted in entries. */
class BurstTest {
    private static final int SESSIONS = 10;
    private static final int EACH = 2_000;
    private static final int LARGE_VALUES = 50;
    private static final int LARGE_BYTES = 1_000_000;
    private static final long QUERY = 1_000_000;

    /** Budget of each entry. The gateway does not choose it, because its choice depends on the clock. */
    private static final int WORK = EntryPace.MOST_UNITS;

    /** The entries in flight, and the two batches within which a single call has its turn. */
    private static final int MOST_ENTRIES = 4 + 2;

    private final LeadingGateway leader = new LeadingGateway(Configs.of("burst", Path.of("unused"), 1));
    private final BlockingQueue<Appended> inFlight = new LinkedBlockingQueue<>();
    private final List<LogItem> log = new ArrayList<>();
    private final List<Client> busy = new ArrayList<>();
    private Client bystander;
    private long value;
    private long lock;
    private long dict;
    private int entriesWithItems;

    private record Appended(LogBatch batch, CompletableFuture<Void> applied) {}

    /** Stream that has sent Hello. */
    private final class Client {
        final FakeClient transport = new FakeClient();
        final SessionStream stream;
        long sequence;

        Client(Hello.Builder hello) {
            stream = leader.hello(transport, hello);
        }

        boolean isWelcomed() {
            return transport.frames.stream().anyMatch(ServerFrame::hasWelcome);
        }

        SessionKey key() {
            return transport.frames.get(0).getWelcome().getSession();
        }

        void send(int count, LongFunction<Request> request) {
            for (int i = 0; i < count; i++) {
                ClientFrame.Builder frame = ClientFrame.newBuilder();
                frame.getRequestsBuilder().addRequests(request.apply(++sequence));
                leader.callOf(stream).onNext(frame.build());
            }
        }

        Stream<Result> results() {
            return transport.results().stream();
        }

        /** Sends a command, and returns the number of entries until its outcome. */
        int call(LongFunction<Command> command) {
            send(1, number -> Requests.request(command.apply(number)));
            return applyUntil(() -> results().count() == sequence);
        }

        long open(LongFunction<Command> command) {
            call(command);
            return results()
                    .toList()
                    .get((int) sequence - 1)
                    .getOutcome()
                    .getDone()
                    .getOpened()
                    .getObject();
        }
    }

    @BeforeEach
    void connect() {
        leader.work = WORK;
        leader.gateway.leadership().leadershipGained(1, leader.kernel, batch -> {
            CompletableFuture<Void> applied = new CompletableFuture<>();
            inFlight.add(new Appended(batch, applied));
            return applied;
        });
        bystander = new Client(Hello.newBuilder());
        for (int i = 0; i < SESSIONS; i++) {
            busy.add(new Client(Hello.newBuilder()));
        }
        applyUntil(() -> bystander.isWelcomed() && busy.stream().allMatch(Client::isWelcomed));
        value = bystander.open(number -> Requests.openValue(number, "value"));
        lock = bystander.open(number -> Requests.openLock(number, "lock"));
        bystander.call(number -> Requests.acquire(number, lock));
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private int applyUntil(BooleanSupplier condition) {
        int entries = 0;
        for (; !condition.getAsBoolean(); entries++) {
            Appended next;
            try {
                next = inFlight.poll(30, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            assertThat(next).as("a batch was appended").isNotNull();
            log.addAll(next.batch().entry().getItemsList());
            entriesWithItems += next.batch().entry().getItemsCount() > 0 ? 1 : 0;
            assertThat(leader.apply(next.batch())).isCompleted();
            next.applied().complete(null);
        }
        return entries;
    }

    private void sendWaits() {
        busy.forEach(client -> client.send(EACH, number -> Requests.request(Requests.acquire(number, lock))));
    }

    private void requireServedSoon() {
        applyUntil(() -> log.size() > 100); // each new lane begins with one turn before later ones
        for (int i = 0; i < 2; i++) {
            assertThat(bystander.call(number -> Requests.add(number, value, 1))).isLessThanOrEqualTo(MOST_ENTRIES);
        }
        assertThat(leader.gateway.streams().queuedBytes())
                .as("the burst is not over")
                .isPositive();
    }

    @Test
    void singleCall_overtakesWaits() {
        sendWaits();

        requireServedSoon();
    }

    @Test
    void singleCall_overtakesLargeValues() {
        dict = bystander.open(number -> Requests.openDict(number, "dict"));
        var large = Requests.binary(new byte[100_000]);
        busy.forEach(client ->
                client.send(20, number -> Requests.request(Requests.put(number, dict, Requests.integer(1), large))));
        int before = entriesWithItems;

        bystander.call(number -> Requests.add(number, value, 1));

        // The first puts may exceed their estimate. The number of empty entries that follow depends on the threads.
        assertThat(entriesWithItems - before).isLessThanOrEqualTo(MOST_ENTRIES);
        assertThat(leader.gateway.streams().queuedBytes())
                .as("the burst is not over")
                .isPositive();
    }

    @Test
    void singleCall_overtakesCommandsThatWereUnderestimated() {
        removeLargeValues(LARGE_VALUES, ClusterVersions.LATEST);
        applyUntil(() -> leader.kernel.earliestTimer() == 0);

        assertThat(bystander.call(number -> Requests.add(number, value, 1))).isLessThanOrEqualTo(MOST_ENTRIES + 2);
        assertThat(leader.metrics.refused(Overruns.LIMIT)).isEqualTo(1);
    }

    @Test
    void earlierClusterVersion_skipsNoCommand() {
        removeLargeValues(LARGE_VALUES, ClusterVersions.SKIPPED_COMMANDS - 1);
        applyUntil(() -> leader.kernel.earliestTimer() == 0);

        assertThat(bystander.call(number -> Requests.add(number, value, 1))).isGreaterThan(LARGE_VALUES / 3);
        assertThat(busy.get(0).transport.completed).isFalse();
    }

    @Test
    void skippedCommands_takeEffectOnceOverTheNextStream_andNoQueryMissesThem() {
        Client before = busy.get(0);
        LongFunction<Request> remove = removeLargeValues(LARGE_VALUES, ClusterVersions.LATEST);
        long last = before.sequence;
        before.send(1, number -> Requests.request(Requests.size(QUERY, dict)));
        applyUntil(() -> before.transport.completed);
        assertThat(before.transport.frames).anyMatch(frame -> frame.getRefused().getRetry());

        Client resumed = new Client(Hello.newBuilder().setResume(before.key()));
        applyUntil(resumed::isWelcomed);
        assertThat(resumed.transport.frames.get(0).getWelcome().getLastSequence())
                .isLessThan(last);
        resumed.sequence = before.results().count();
        resumed.send((int) (last - resumed.sequence), remove);
        resumed.send(1, number -> Requests.request(Requests.size(QUERY, dict)));
        applyUntil(() -> resumed.results().anyMatch(Result::hasAnswer));

        List<Result> results =
                Stream.concat(before.results(), resumed.results()).toList();
        assertThat(results.stream()
                        .filter(result -> result.getSerializedSize() > LARGE_BYTES)
                        .map(Result::getId))
                .containsExactlyElementsOf(LongStream.rangeClosed(last - LARGE_VALUES + 1, last)
                        .boxed()
                        .toList());
        assertThat(results.stream().filter(Result::hasAnswer))
                .singleElement()
                .returns(0L, result -> result.getAnswer().getDict().getSize());
        assertThat(resumed.transport.completed).isFalse();
    }

    @Test
    void sessionThatCloses_hasNoCommandSkipped() {
        removeLargeValues(LARGE_VALUES, ClusterVersions.LATEST);
        Client client = busy.get(0);
        ClientFrame.Builder close = ClientFrame.newBuilder();
        close.getCloseBuilder();
        leader.callOf(client.stream).onNext(close.build());

        applyUntil(() -> client.transport.completed);

        assertThat(client.results()).hasSize((int) client.sequence);
    }

    @Test
    void skippedCommands_doNotUseUpTheRateOfTheirSession() {
        SessionStream stream = busy.get(0).stream;
        long never = System.nanoTime() + TimeUnit.DAYS.toNanos(1);
        RequestRate rate = new RequestRate(120, never);
        stream.welcome(stream.session(), rate, Welcome.getDefaultInstance());
        removeLargeValues(LARGE_VALUES, ClusterVersions.LATEST);

        applyUntil(stream::isClosed);

        for (int i = 0; i < LARGE_VALUES; i++) {
            assertThat(rate.count(false, never)).isNull();
        }
    }

    @Test
    void fewUnderestimatedCommands_keepTheirStream() {
        removeLargeValues(Overruns.MOST_ENTRIES, ClusterVersions.LATEST);
        Client client = busy.get(0);

        applyUntil(() -> client.transport.completed || client.results().count() == client.sequence);

        assertThat(client.transport.completed).isFalse();
    }

    /** Lets a client remove large values at once, after removals that found nothing. Returns its requests. */
    private LongFunction<Request> removeLargeValues(int count, int version) {
        leader.gateway.leadership().raiseVersion(1, version);
        Client client = busy.get(0);
        dict = bystander.open(number -> Requests.openDict(number, "dict"));
        var large = Requests.binary(new byte[LARGE_BYTES]);
        LongFunction<Command> remove = number -> Requests.remove(number, dict, Requests.integer(number));
        while (client.sequence < 60) {
            client.call(remove);
        }
        for (long key = client.sequence + 1; key <= client.sequence + count; key++) {
            var each = Requests.integer(key);
            bystander.call(number -> Requests.put(number, dict, each, large));
        }
        busy.get(1).send(1, number -> Requests.request(Requests.add(number, value, 1)));
        await().until(() -> !inFlight.isEmpty()); // so that the removals wait for one batch
        client.send(count, number -> Requests.request(remove.apply(number)));
        return number -> Requests.request(remove.apply(number));
    }

    @Test
    void singleCall_overtakesCursors() {
        busy.forEach(client -> client.send(10, number -> Requests.request(Requests.openCursor(number))));

        assertThat(bystander.call(number -> Requests.add(number, value, 1))).isLessThanOrEqualTo(MOST_ENTRIES);
    }

    @Test
    void estimates_followTheWorkThatTheStateMachineCounts() {
        WorkEstimates estimates = leader.gateway.leaderTerm().pace().estimates();
        bystander.call(number -> Requests.add(number, value, 1));
        LogItem add = log.get(log.size() - 1);

        assertThat(estimates.of(add)).isBetween(10, new WorkEstimates().of(add) - 1);
    }

    @Test
    void burst_isCheckedOnlyAsFarAsItsSessionsHaveRoom() {
        sendWaits();

        assertThat(busy.get(SESSIONS - 1).stream.waitingBytes()).isPositive();
    }

    @Test
    void busySession_isResumedSoon_andItsCommandsTakeEffectOnce() {
        sendWaits();
        Client before = busy.get(0);
        Client resumed = new Client(Hello.newBuilder().setResume(before.key()));

        applyUntil(resumed::isWelcomed);

        resumed.sequence = resumed.transport.frames.get(0).getWelcome().getLastSequence();
        assertThat(resumed.sequence).as("commands that came before it").isLessThan(EACH);
        busy.subList(1, SESSIONS).forEach(client -> leader.callOf(client.stream).onCompleted());
        resumed.send(EACH - (int) resumed.sequence, number -> Requests.request(Requests.acquire(number, lock)));
        resumed.send(1, number -> Requests.request(Requests.add(number, value, 1)));
        applyUntil(() -> resumed.results().anyMatch(result -> result.getId() == EACH + 1));
        assertThat(resumed.transport.completed).as("ended for a gap").isFalse();
        assertThat(resumed.results().filter(Result::hasParked).map(Result::getId))
                .doesNotHaveDuplicates()
                .endsWith((long) EACH);
    }

    @Test
    void expiry_followsTheRequestsOfItsSession_andOvertakesThoseOfOthers() {
        busy.get(0).send(3 * EACH, number -> Requests.request(Requests.acquire(number, lock)));
        long slow = busy.get(0).key().getSession();
        long idle = busy.get(1).key().getSession();
        applyUntil(() -> busy.get(0).stream.waitingBytes() == 0);

        leader.gateway.operators().expire(1, List.of(new SessionId(slow), new SessionId(idle)));

        assertThat(applyUntil(() -> busy.get(1).transport.completed)).isLessThanOrEqualTo(MOST_ENTRIES);
        applyUntil(() -> busy.get(0).transport.completed);
        assertThat(log.get(log.size() - 1).getExpire().getSessionsList()).containsExactly(slow);
        assertThat(log.stream()
                        .filter(item -> item.getCommand().getSession() == slow)
                        .map(item -> item.getCommand().getCommand().getSequence()))
                .isEqualTo(LongStream.rangeClosed(1, 3 * EACH).boxed().toList());
    }
}
