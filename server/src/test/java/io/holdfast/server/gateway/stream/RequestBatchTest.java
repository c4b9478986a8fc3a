// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Eventually;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.gateway.lease.SessionLeases;
import io.holdfast.server.gateway.log.EntryPace;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.gateway.log.LogClock;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.MarkState;
import io.holdfast.statemachine.log.OpenSession;
import io.holdfast.statemachine.store.StoreException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests failures while results are delivered. The entry must be applied nevertheless, as on each other node. */
class RequestBatchTest {
    private final LeadingGateway leader = new LeadingGateway(Configs.of("faults", Path.of("unused"), 1));
    private final Gateway gateway = leader.gateway;
    private final Kernel kernel = leader.kernel;
    private final FakeClient client = new FakeClient();
    private final LeaderTerm blind = term(null, new EntryPace(System::nanoTime));

    private LeaderTerm term(Kernel kernel, EntryPace pace) {
        return new LeaderTerm(1, kernel, leader::apply, new LogClock(0), new SessionLeases(0), pace);
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @Test
    void query_thatFails_isRefusedAsInternal_andTheEntryIsApplied() {
        SessionStream stream = leader.greet(client);
        RequestBatch batch = new RequestBatch(blind, leader.context.delivery); // fails, because the term has no kernel
        batch.add(new StreamRequest.QueryRequest(Query.newBuilder().setId(7).build(), stream, 1, null));
        batch.add(new GatewayRequest.Append(mark(), 1));
        long applied = kernel.appliedIndex();

        assertThat(leader.apply(batch.toBatch(ClusterVersions.LATEST))).isCompleted();

        assertThat(kernel.appliedIndex()).isEqualTo(applied + 1);
        ServerFrame last = client.frames.get(client.frames.size() - 1);
        assertThat(last.getResults().getResultsList()).singleElement().satisfies(result -> {
            assertThat(result.getId()).isEqualTo(7);
            assertThat(result.getAnswer().getRefused().getCode()).isEqualTo(RefusalCode.INTERNAL);
        });
    }

    @Test
    void stateRead_thatFails_doesNotPreventOthers() {
        RequestBatch batch = new RequestBatch(blind, leader.context.delivery);
        CompletableFuture<Long> seen = new CompletableFuture<>();
        batch.add(new GatewayRequest.StateRead(context -> {
            throw new IllegalArgumentException("a fault");
        }));
        batch.add(new GatewayRequest.StateRead(context -> seen.complete(context.revision())));

        assertThat(leader.apply(batch.toBatch(ClusterVersions.LATEST))).isCompleted();

        assertThat(seen).isCompleted();
    }

    @Test
    void commitCallback_runsBeforeTheEntryIsApplied_evenIfAnotherFails() {
        RequestBatch batch = new RequestBatch(blind, leader.context.delivery);
        long applied = kernel.appliedIndex();
        CompletableFuture<Long> confirmed = new CompletableFuture<>();
        batch.add(new GatewayRequest.CommitCallback(() -> {
            throw new IllegalArgumentException("a fault");
        }));
        batch.add(new GatewayRequest.CommitCallback(() -> confirmed.complete(kernel.appliedIndex())));

        assertThat(leader.apply(batch.toBatch(ClusterVersions.LATEST))).isCompleted();

        assertThat(confirmed).isCompletedWithValue(applied);
    }

    @Test
    void store_thatCannotBeRead_failsTheEntry() {
        RequestBatch batch = new RequestBatch(blind, leader.context.delivery);
        batch.add(new GatewayRequest.StateRead(context -> {
            throw new StoreException("the disk is gone", new IllegalStateException());
        }));
        LogBatch appended = batch.toBatch(ClusterVersions.LATEST);

        assertThatThrownBy(() -> leader.apply(appended)).isInstanceOf(StoreException.class);
    }

    @Test
    void stream_thatFails_isEnded_andTheOthersReceiveTheirResults() {
        FakeClient otherClient = new FakeClient();
        SessionStream other = leader.greet(otherClient);
        SessionStream stream = leader.greet(client);
        client.broken = new IllegalStateException("call is closed");
        RequestBatch batch = new RequestBatch(gateway.leaderTerm(), leader.context.delivery);
        batch.add(new StreamRequest.QueryRequest(Requests.value(7, 1), stream, 1, null));
        batch.add(new StreamRequest.QueryRequest(Requests.value(8, 1), other, 1, null));

        assertThat(leader.apply(batch.toBatch(ClusterVersions.LATEST))).isCompleted();

        assertThat(otherClient.frames).anyMatch(ServerFrame::hasResults);
        assertThat(gateway.streams().connections()).isEqualTo(1);
    }

    @Test
    void failedDelivery_endsAllStreams_soThatClientsSendAgain() {
        leader.greet(client);
        RequestBatch batch = new RequestBatch(gateway.leaderTerm(), leader.context.delivery);
        batch.add(new GatewayRequest.GarbageCollection(open(), null)); // fails, because there is no future

        assertThat(leader.apply(batch.toBatch(ClusterVersions.LATEST))).isCompleted();

        Eventually.eventually("the client is referred to the leader", Duration.ofSeconds(10), () -> client.completed);
        assertThat(client.frames.get(client.frames.size() - 1).hasNotLeader()).isTrue();
    }

    @Test
    void fullDirectMemory_endsOnlyTheStream() {
        FakeClient otherClient = new FakeClient();
        SessionStream other = leader.greet(otherClient);
        SessionStream stream = leader.greet(client);
        client.broken = new OutOfMemoryError(
                "Cannot reserve 4194304 bytes of direct buffer memory (allocated: 536870912, limit: 536870912)");
        RequestBatch batch = new RequestBatch(gateway.leaderTerm(), leader.context.delivery);
        batch.add(new StreamRequest.QueryRequest(Requests.value(7, 1), stream, 1, null));
        batch.add(new StreamRequest.QueryRequest(Requests.value(8, 1), other, 1, null));

        assertThat(leader.apply(batch.toBatch(ClusterVersions.LATEST))).isCompleted();

        assertThat(client.completed).isTrue();
        assertThat(otherClient.frames).anyMatch(ServerFrame::hasResults);
        assertThat(leader.metrics.get("holdfast.streams.failed").counter().count())
                .isEqualTo(1);
    }

    @Test
    void fullHeap_isFatalForTheNode() {
        SessionStream stream = leader.greet(client);
        client.broken = new OutOfMemoryError("Java heap space");
        RequestBatch batch = new RequestBatch(gateway.leaderTerm(), leader.context.delivery);
        batch.add(new StreamRequest.QueryRequest(Requests.value(7, 1), stream, 1, null));
        LogBatch appended = batch.toBatch(ClusterVersions.LATEST);

        assertThatThrownBy(() -> leader.apply(appended)).isInstanceOf(OutOfMemoryError.class);
    }

    @Test
    void query_ofAStreamThatMissedABatch_isNotAnswered() {
        SessionStream stream = leader.greet(client);
        RequestBatch batch = new RequestBatch(gateway.leaderTerm(), leader.context.delivery);
        batch.add(new StreamRequest.QueryRequest(Requests.value(7, 1), stream, 1, null));
        LogBatch appended = batch.toBatch(ClusterVersions.LATEST);
        leader.context.delivery.failed(); // as after a failed batch: earlier commands may be missing

        assertThat(leader.apply(appended)).isCompleted();

        assertThat(client.frames).noneMatch(ServerFrame::hasResults);
    }

    @Test
    void entry_hasTheCurrentBudget_whichIsSmallerAfterASlowEntry() {
        AtomicLong now = new AtomicLong();
        EntryPace pace = new EntryPace(() -> now.getAndAdd(100_000_000)); // each reading of the clock is 100 ms later
        LeaderTerm slow = term(kernel, pace);
        RequestBatch batch = new RequestBatch(slow, leader.context.delivery);
        for (int i = 0; i < 400; i++) {
            batch.add(new GatewayRequest.Append(open(), 1));
        }
        LogBatch appended = batch.toBatch(ClusterVersions.LATEST);
        assertThat(appended.entry().getWork()).isEqualTo(EntryPace.MOST_UNITS);

        assertThat(leader.apply(appended)).isCompleted();

        int next = new RequestBatch(slow, leader.context.delivery)
                .toBatch(ClusterVersions.LATEST)
                .entry()
                .getWork();
        assertThat(next).isEqualTo(pace.units()).isLessThan(EntryPace.MOST_UNITS);
    }

    @Test
    void timeOfQueries_doesNotCountForTheEntry() {
        AtomicLong now = new AtomicLong(-7_000_000_000L); // System.nanoTime may be negative
        EntryPace pace = new EntryPace(now::get);
        RequestBatch batch = new RequestBatch(term(kernel, pace), leader.context.delivery);
        for (int i = 0; i < 400; i++) {
            batch.add(new GatewayRequest.Append(open(), 1));
        }
        batch.add(new GatewayRequest.StateRead(context -> now.addAndGet(60_000_000_000L)));

        assertThat(leader.apply(batch.toBatch(ClusterVersions.LATEST))).isCompleted();

        assertThat(pace.units()).isEqualTo(EntryPace.MOST_UNITS);
    }

    private static LogItem mark() {
        return LogItem.newBuilder().setMark(MarkState.getDefaultInstance()).build();
    }

    private static LogItem open() {
        return LogItem.newBuilder()
                .setOpen(OpenSession.newBuilder().setTtlNanos(1_000_000_000))
                .build();
    }
}
