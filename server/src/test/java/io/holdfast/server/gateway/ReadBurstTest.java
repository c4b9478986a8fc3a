// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictParameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.Value;
import io.holdfast.server.fixture.Configs;
import io.holdfast.statemachine.log.LogItem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a batch whose queries take more work than the applying thread may spend on them. */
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
        long dict = openDict();
        Value.Builder heavy = Value.newBuilder();
        heavy.getListBuilder().addAllElements(Collections.nCopies(20_000, integer(1)));
        apply(List.of(put(dict, 0, heavy.build())));
        List<GatewayRequest> burst = new ArrayList<>();
        IntStream.range(0, QUERIES).forEach(i -> burst.add(get(100 + i, dict, 0)));
        AtomicLong work = new AtomicLong();
        burst.add(new GatewayRequest.StateRead(context -> work.set(leader.kernel.work())));
        for (int i = 0; i < QUERIES; i++) {
            burst.add(put(dict, 1, integer(i)));
            burst.add(get(i, dict, 1));
        }

        apply(burst);

        assertThat(work).as("all queries together take 50,000 units").hasValueLessThan(12_000);
        eventually(
                "all are answered",
                Duration.ofSeconds(30),
                () -> results().filter(Result::hasAnswer).count() == 2 * QUERIES);
        assertThat(results().filter(result -> result.hasAnswer() && result.getId() < QUERIES))
                .hasSize(QUERIES)
                .allSatisfy(result -> assertThat(
                                result.getAnswer().getDict().getFound().getValue())
                        .isEqualTo(integer(result.getId())));
    }

    private long openDict() {
        Command.Builder open = Command.newBuilder();
        open.getOpenBuilder().setName("dict").getParametersBuilder().setDict(DictParameters.getDefaultInstance());
        apply(List.of(append(open)));
        return results()
                .findFirst()
                .orElseThrow()
                .getOutcome()
                .getDone()
                .getOpened()
                .getObject();
    }

    private Stream<Result> results() {
        return List.copyOf(client.frames).stream().flatMap(frame -> frame.getResults().getResultsList().stream());
    }

    private void apply(List<GatewayRequest> requests) {
        RequestBatch batch = new RequestBatch(leader.gateway.leaderTerm(), leader.gateway.delivery);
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

    private GatewayRequest get(long id, long dict, long key) {
        Query.Builder get = Query.newBuilder().setId(id);
        get.getDictBuilder().setObject(dict).getGetBuilder().setKey(integer(key));
        return new GatewayRequest.QueryRequest(get.build(), stream, 1);
    }

    private static Value integer(long number) {
        return Value.newBuilder().setInteger(number).build();
    }
}
