// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.PreVoteRequest;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LeaderProbeTest {
    private static final PreVoteRequest CANDIDATE = PreVoteRequest.newBuilder()
            .setCandidate("n2")
            .setLeader("n1")
            .setLastLogTerm(2)
            .setLastLogIndex(7)
            .build();

    private final StubFollower follower = new StubFollower();
    private final LeaderProbe probe = new LeaderProbe(Duration.ofMillis(500), Duration.ofSeconds(1), follower);

    private static final class StubFollower implements LeaderProbe.Follower {
        private final List<LeaderProbe.Silence> stood = new ArrayList<>();
        private final List<PreVoteRequest> asked = new ArrayList<>();
        private LeaderProbe.@Nullable Silence silence;
        private @Nullable TermIndex last = TermIndex.valueOf(2, 7);
        private @Nullable String suspect;
        private boolean refused = true;
        private LeaderProbe.Reply role = LeaderProbe.Reply.LEADS;
        private int granted = 1;
        private String id = "n3";
        private Runnable whileAsking = () -> {};

        @Override
        public String id() {
            return id;
        }

        @Override
        public LeaderProbe.@Nullable Silence silence() {
            return silence;
        }

        @Override
        public @Nullable TermIndex lastEntry() {
            return last;
        }

        @Override
        public boolean isRefusedBy(LeaderProbe.Silence leader) {
            return refused;
        }

        @Override
        public LeaderProbe.Reply roleOf(LeaderProbe.Silence leader) {
            return role;
        }

        @Override
        public boolean isGranted(PreVoteRequest request, int needed) {
            asked.add(request);
            whileAsking.run();
            return granted >= needed;
        }

        @Override
        public void suspect(@Nullable String leader) {
            suspect = leader;
        }

        @Override
        public void stand(LeaderProbe.Silence against) {
            stood.add(against);
        }
    }

    private static LeaderProbe.Silence silence(long millis, int rank, int members) {
        return new LeaderProbe.Silence("n1", InetSocketAddress.createUnresolved("h1", 4601), millis, rank, members);
    }

    @Test
    void tick_withoutALeader_doesNothing() {
        probe.tick();

        assertThat(follower.stood).isEmpty();
    }

    @Test
    void tick_leaderRefusesAndMajorityGrants_standsForElection() {
        follower.id = "n2";
        follower.silence = silence(300, 0, 3);

        probe.tick();

        assertThat(follower.stood).containsExactly(silence(300, 0, 3));
        assertThat(follower.asked).containsExactly(CANDIDATE);
    }

    @Test
    void tick_whileHeartbeatsCome_doesNotAsk() {
        follower.silence = silence(299, 0, 3);

        probe.tick();

        assertThat(follower.asked).isEmpty();
    }

    @Test
    void tick_leaderAcceptsConnections_leavesItToTheElectionTimeout() {
        follower.silence = silence(5_000, 0, 3);
        follower.refused = false;

        probe.tick();

        assertThat(follower.asked).isEmpty();
        assertThat(follower.stood).isEmpty();
    }

    @Test
    void leaderHasSteppedDown_countsAsDead() {
        follower.silence = silence(300, 0, 3);
        follower.refused = false;
        follower.role = LeaderProbe.Reply.STEPPED_DOWN;

        probe.tick();

        assertThat(follower.stood).containsExactly(silence(300, 0, 3));
        assertThat(probe.grants(CANDIDATE)).isTrue();
    }

    @Test
    void leaderWithoutAnswer_countsAsDead_afterTheMeanElectionTimeout() {
        follower.refused = false;
        follower.role = LeaderProbe.Reply.NONE;
        tickAt(300);
        tickAt(749);
        assertThat(follower.asked).isEmpty();
        tickAt(750);
        assertThat(follower.stood).hasSize(1);
    }

    @Test
    void grants_candidateThatHasTimedOut_onlyAfterTheSameSilence() {
        PreVoteRequest timedOut = CANDIDATE.toBuilder().setTimedOut(true).build();
        follower.silence = silence(749, 1, 3);
        assertThat(probe.grants(timedOut)).isFalse();
        follower.refused = false;
        follower.silence = silence(750, 1, 3);
        assertThat(probe.grants(timedOut)).isTrue();
        assertThat(probe.grants(CANDIDATE)).isFalse();
    }

    @Test
    void silentLeader_isSuspected_untilItAnswersOrSendsAMessage() {
        follower.refused = false;
        tickAt(5_000);
        assertThat(follower.suspect).as("the leader answers").isNull();
        follower.role = LeaderProbe.Reply.NONE;
        tickAt(300);
        assertThat(follower.suspect).isEqualTo("n1");
        tickAt(0);
        assertThat(follower.suspect).isNull();
        follower.refused = true;
        tickAt(300);
        assertThat(follower.suspect).isEqualTo("n1");
    }

    @Test
    void unansweredProbe_isForgotten_afterAHeartbeat() {
        follower.refused = false;
        follower.role = LeaderProbe.Reply.NONE;
        tickAt(300);
        tickAt(0);
        follower.role = LeaderProbe.Reply.LEADS;
        tickAt(5_000);
        assertThat(follower.asked).isEmpty();
    }

    @Test
    void tick_restsUntilAHeartbeatCanBeMissed() {
        assertThat(probe.tick()).isEqualTo(300);
        assertThat(tickAt(240)).isEqualTo(60);
        assertThat(tickAt(300)).isEqualTo(25);
    }

    private long tickAt(long silentMillis) {
        follower.silence = silence(silentMillis, 0, 3);
        return probe.tick();
    }

    @Test
    void tick_noMajorityFindsTheLeaderDead_waits() {
        follower.granted = 0;
        follower.silence = silence(5_000, 0, 3);
        probe.tick();
        follower.granted = 1;
        follower.silence = silence(5_000, 0, 5);
        probe.tick();

        assertThat(follower.asked).hasSize(2);
        assertThat(follower.stood).isEmpty();
    }

    @Test
    void tick_leaderIsBackWhileOthersAnswer_doesNotStand() {
        follower.silence = silence(300, 0, 3);
        follower.whileAsking = () -> follower.refused = false;

        probe.tick();

        assertThat(follower.stood).isEmpty();
    }

    @Test
    void tick_withFiveMembers_letsLesserPeersGoFirst() {
        follower.granted = 2;
        follower.silence = silence(499, 1, 5);
        probe.tick();
        assertThat(follower.stood).isEmpty();

        follower.silence = silence(500, 1, 5);
        probe.tick();
        assertThat(follower.stood).hasSize(1);
    }

    @Test
    void grants_leaderIsDead_onlyToABetterCandidate() {
        follower.silence = silence(300, 1, 3);

        assertThat(probe.grants(CANDIDATE)).as("lesser peer id").isTrue();
        assertThat(probe.grants(CANDIDATE.toBuilder().setCandidate("n4").build()))
                .as("greater peer id")
                .isFalse();
        assertThat(probe.grants(CANDIDATE.toBuilder()
                        .setCandidate("n4")
                        .setLastLogIndex(8)
                        .build()))
                .as("newer log")
                .isTrue();
        assertThat(probe.grants(CANDIDATE.toBuilder().setLastLogIndex(6).build()))
                .as("older log")
                .isFalse();
        assertThat(probe.grants(CANDIDATE.toBuilder()
                        .setLastLogTerm(1)
                        .setLastLogIndex(9)
                        .build()))
                .as("log of an older term")
                .isFalse();
    }

    @Test
    void grants_leaderIsNotDead_isFalse() {
        assertThat(probe.grants(CANDIDATE)).as("follows no leader").isFalse();

        follower.silence = silence(299, 0, 3);
        assertThat(probe.grants(CANDIDATE)).as("receives heartbeats").isFalse();

        follower.silence = silence(300, 0, 3);
        follower.refused = false;
        assertThat(probe.grants(CANDIDATE)).as("reaches the leader").isFalse();

        follower.refused = true;
        assertThat(probe.grants(CANDIDATE.toBuilder().setLeader("n3").build()))
                .as("follows another leader")
                .isFalse();
    }
}
