// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.fixture.Configs;
import io.holdfast.server.gateway.lease.SessionLeases;
import io.holdfast.server.gateway.stream.LeadingGateway;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.server.raft.ReplicatedLog;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.store.MemoryStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ConfirmationsTest {
    private final AtomicLong now = new AtomicLong();
    private final Confirmations confirmations = new Confirmations(now::get);
    private final List<CompletableFuture<Void>> rounds = new ArrayList<>();
    private final List<String> answered = new ArrayList<>();
    private final LeaderTerm term = term(1);

    private LeaderTerm term(long number) {
        ReplicatedLog hung = new ReplicatedLog() {
            @Override
            public CompletableFuture<Void> append(LogBatch batch) {
                throw new AssertionError("a keep-alive must not need the disk");
            }

            @Override
            public CompletableFuture<Void> confirmTerm() {
                rounds.add(new CompletableFuture<>());
                return rounds.get(rounds.size() - 1);
            }
        };
        return new LeaderTerm(
                number,
                new Kernel(new MemoryStore()),
                hung,
                new LogClock(0),
                new SessionLeases(1),
                new EntryPace(now::get));
    }

    private Runnable add(String name) {
        return confirmations.add(term, () -> answered.add(name));
    }

    private void tickLater(LeaderTerm of) {
        now.addAndGet(Confirmations.OVERDUE_NANOS);
        confirmations.tick(of);
    }

    @Test
    void batchInTime_needsNoRound() {
        Runnable batch = add("a");
        confirmations.tick(term);
        batch.run();
        tickLater(term);

        assertThat(answered).containsExactly("a");
        assertThat(rounds).isEmpty();
    }

    @Test
    void round_confirmsOnlyEarlierKeepAlives_andEachOnce() {
        Runnable batch = add("before");
        tickLater(term);
        add("during");
        tickLater(term);
        assertThat(answered).isEmpty();
        assertThat(rounds).hasSize(1);

        rounds.get(0).complete(null);
        batch.run();

        assertThat(answered).containsExactly("before");
    }

    @Test
    void delayedKeepAlives_shareARound_butDelayNoOther_andAreNotSlow() {
        long delay = TimeUnit.MILLISECONDS.toNanos(900);
        try (LeadingGateway leader = new LeadingGateway(Configs.of("delay", Path.of("unused"), 1))) {
            Batcher batcher = leader.gateway.log().batcher();
            confirmations.add(term, batcher, delay, () -> false, () -> answered.add("first"));
            now.addAndGet(delay - 1);
            confirmations.add(term, batcher, delay, () -> false, () -> answered.add("second"));
            confirmations.tick(term, batcher);
            assertThat(rounds).isEmpty();

            now.incrementAndGet();
            confirmations.tick(term, batcher);
            rounds.get(0).complete(null);
            confirmations.add(term, batcher, delay, () -> false, () -> answered.add("third"));
            confirmations.add(term, batcher, 0, () -> false, () -> answered.add("urgent"));
            confirmations.tick(term, batcher);
            rounds.get(1).complete(null);

            assertThat(answered).containsExactly("first", "second", "third", "urgent");
            assertThat(confirmations.recentMillis()).isZero();
        }
    }

    @Test
    void failedRound_confirmsNothing_andIsRepeated() {
        add("a");
        tickLater(term);
        rounds.get(0).completeExceptionally(new IOException("deposed"));
        tickLater(term);

        assertThat(answered).isEmpty();
        assertThat(rounds).hasSize(2);
    }

    @Test
    void roundOfALaterTerm_confirmsNothingOfAnEarlierOne() {
        add("a");
        tickLater(term(2));

        assertThat(rounds).isEmpty();
    }

    @Test
    void recentTime_followsTheConfirmations() {
        assertThat(recentAfter(950)).isEqualTo(900);
        assertThat(recentAfter(50)).isZero();
    }

    private int recentAfter(long millis) {
        for (int i = 0; i < 20; i++) {
            Runnable batch = add("a");
            now.addAndGet(TimeUnit.MILLISECONDS.toNanos(millis));
            batch.run();
            confirmations.tick(term);
        }
        return confirmations.recentMillis();
    }
}
