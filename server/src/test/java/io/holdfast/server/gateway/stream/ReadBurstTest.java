// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictParameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.Value;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.statemachine.log.LogItem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a batch whose queries take more work than the applying thread may spend on them. */
@Timeout(60)
class ReadBurstTest {
    private static final int QUERIES = 20;

    private final LeadingGateway leader = new LeadingGateway(Configs.of("bursts", Path.of("unused"), 1));
    private final FakeClient client = new FakeClient();
    private final SessionStream stream = leader.greet(client);
    private long sequence;

    @AfterEach
    void close() {
        leader.close();
    }

    @Test
    void laterQueries_leaveTheApplyingThread_andKeepTheirPositions() {
        long dict = openDictWithHeavyValue();
        List<GatewayRequest> burst = heavyGets(stream, dict, QUERIES);
        AtomicLong work = new AtomicLong();
        burst.add(new GatewayRequest.StateRead(context -> work.set(leader.kernel.work())));
        for (int i = 0; i < QUERIES; i++) {
            burst.add(put(dict, 1, integer(i)));
            burst.add(get(stream, i, dict, 1));
        }

        apply(burst);

        assertThat(work).as("all queries together take 50,000 units").hasValueLessThan(12_000);
        eventually(
                "all are answered",
                Duration.ofSeconds(30),
                () -> client.results().stream().filter(Result::hasAnswer).count() == 2 * QUERIES);
        assertThat(client.results().stream().filter(result -> result.hasAnswer() && result.getId() < QUERIES))
                .hasSize(QUERIES)
                .allSatisfy(result -> assertThat(
                                result.getAnswer().getDict().getFound().getValue())
                        .isEqualTo(integer(result.getId())));
    }

    @Test
    void whenTheOtherThreadIsBehind_onlyAStreamWithManyHeavyQueriesEnds() {
        long dict = openDictWithHeavyValue();
        FakeClient stalled = new FakeClient();
        FakeClient bystander = new FakeClient();
        SessionStream stalling = leader.greet(stalled);
        SessionStream light = leader.greet(bystander);
        CompletableFuture<Void> resumed = new CompletableFuture<>();
        stalled.beforeSend = resumed::join;
        try {
            for (int i = 0; i < OpenCursors.DEFERRING_BATCHES; i++) {
                List<GatewayRequest> burst = heavyGets(stream, dict, 3);
                burst.add(get(i == 0 ? stalling : stream, i, dict, 1));
                apply(burst);
            }
            assertThat(stream.isClosed()).isFalse();
            List<GatewayRequest> burst = heavyGets(stream, dict, QUERIES);
            burst.add(get(light, 1, dict, 1));

            apply(burst);

            assertThat(stream.isClosed()).isTrue();
            assertThat(light.isClosed()).isFalse();
            assertThat(bystander.results().stream()).singleElement().matches(Result::hasAnswer);
        } finally {
            resumed.complete(null);
        }
        eventually("the thread has room again", Duration.ofSeconds(30), leader.context.delivery::canAnswerLater);
    }

    /** Returns a dict in which a read of key 0 takes 2,500 units of work. */
    private long openDictWithHeavyValue() {
        long dict = openDict();
        Value.Builder heavy = Value.newBuilder();
        heavy.getListBuilder().addAllElements(Collections.nCopies(20_000, integer(1)));
        apply(List.of(put(dict, 0, heavy.build())));
        return dict;
    }

    private static List<GatewayRequest> heavyGets(SessionStream from, long dict, int count) {
        List<GatewayRequest> gets = new ArrayList<>();
        IntStream.range(0, count).forEach(i -> gets.add(get(from, 100 + i, dict, 0)));
        return gets;
    }

    private long openDict() {
        Command.Builder open = Command.newBuilder();
        open.getOpenBuilder().setName("dict").getParametersBuilder().setDict(DictParameters.getDefaultInstance());
        apply(List.of(append(open)));
        return client.results().stream()
                .findFirst()
                .orElseThrow()
                .getOutcome()
                .getDone()
                .getOpened()
                .getObject();
    }

    private void apply(List<GatewayRequest> requests) {
        RequestBatch batch = new RequestBatch(leader.gateway.leaderTerm(), leader.context.delivery);
        requests.forEach(batch::add);
        leader.apply(batch.toBatch(ClusterVersions.LATEST)).join();
    }

    private GatewayRequest append(Command.Builder command) {
        LogItem.Builder item = LogItem.newBuilder();
        item.getCommandBuilder().setSession(stream.session().value()).setCommand(command.setSequence(++sequence));
        return GatewayRequest.Append.of(item.build());
    }

    private GatewayRequest put(long dict, long key, Value value) {
        Command.Builder put = Command.newBuilder();
        put.getDictBuilder()
                .setObject(dict)
                .getPutBuilder()
                .setKey(integer(key))
                .setValue(value);
        return append(put);
    }

    private static GatewayRequest get(SessionStream from, long id, long dict, long key) {
        Query.Builder get = Query.newBuilder().setId(id);
        get.getDictBuilder().setObject(dict).getGetBuilder().setKey(integer(key));
        return new StreamRequest.QueryRequest(get.build(), from, 1, null);
    }

    private static Value integer(long number) {
        return Value.newBuilder().setInteger(number).build();
    }
}
