// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeadershipRoundsTest {
    private static final long TERM = 7;
    private static final List<RaftPeerId> VOTERS =
            Stream.of("a", "b", "c", "d", "e").map(RaftPeerId::valueOf).toList();
    private static final RaftPeerId LEARNER = RaftPeerId.valueOf("learner");

    private final LeadershipRounds rounds = new LeadershipRounds();

    private CompletableFuture<Void> begin(int voters) {
        return rounds.begin(TERM, VOTERS.get(0), VOTERS.subList(0, voters), () -> true);
    }

    private boolean reply(int voter, long term) {
        return rounds.waitingFor(VOTERS.get(voter)).reply(VOTERS.get(voter), term);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, 1", "4, 2", "5, 2"})
    void round_needsAMajority(int voters, int replies) {
        CompletableFuture<Void> round = begin(voters);
        for (int i = 1; i <= replies; i++) {
            assertThat(round).isNotDone();
            reply(i, TERM);
        }
        assertThat(round).isCompleted();
    }

    @Test
    void laterTerm_doesNotCount() {
        CompletableFuture<Void> round = begin(3);

        assertThat(reply(1, TERM + 1)).isFalse();

        assertThat(round).isNotDone();
    }

    @Test
    void repeatedReplies_andLearners_doNotCount() {
        CompletableFuture<Void> round = begin(5);
        LeadershipRounds.Round waiting = rounds.waitingFor(VOTERS.get(1));

        waiting.reply(VOTERS.get(1), TERM);
        waiting.reply(VOTERS.get(1), TERM);
        waiting.reply(LEARNER, TERM);

        assertThat(round).isNotDone();
    }

    @Test
    void replyToAnEarlierRound_doesNotCount() {
        CompletableFuture<Void> first = begin(3);
        LeadershipRounds.Round late = rounds.waitingFor(VOTERS.get(2));
        reply(1, TERM);
        CompletableFuture<Void> second = begin(3);

        late.reply(VOTERS.get(2), TERM);

        assertThat(first).isCompleted();
        assertThat(second).isNotDone();
    }

    @Test
    void round_failsWithoutAVoter_butNotWithoutALearner() {
        CompletableFuture<Void> round = begin(3);

        rounds.abort(LEARNER);
        assertThat(round).isNotDone();

        rounds.abort(VOTERS.get(1));
        assertThat(round).isCompletedExceptionally();
    }

    @Test
    void roundForLeases_runsBesideThatOfReads_andNeedsItsOwnReplies() {
        CompletableFuture<Void> reads = begin(3);
        LeadershipRounds.Round earlier = rounds.waitingFor(VOTERS.get(1));
        CompletableFuture<Void> leases = rounds.beginForLeases(TERM, VOTERS.get(0), VOTERS.subList(0, 3), () -> true);

        earlier.reply(VOTERS.get(1), TERM);
        assertThat(reads).isCompleted();
        assertThat(leases).isNotDone();

        reply(1, TERM);
        assertThat(leases).isCompleted();
    }

    @Test
    void roundOfADeposedLeader_fails() {
        assertThat(rounds.begin(TERM, VOTERS.get(0), VOTERS.subList(0, 1), () -> false))
                .isCompletedExceptionally();
    }
}
