// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the probes of a whole cluster in simulated time. */
class ProbedClusterTest {
    private static final int RUNS = 200;

    /** Time from the crash of the leader until a follower stands for election, if a majority is left. */
    private static final int FOUND_MILLIS = 700;

    /** Minimum time between two changes of links. It is long enough for a heartbeat. */
    private static final int STEADY_MILLIS = 300;

    /** Tests links to a minority, and links between followers, that are reset at random times. */
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    @Tag("slow")
    void leaderThatAMajorityReaches_isNeverDeposed(int members) {
        for (int seed = 0; seed < RUNS; seed++) {
            Random random = new Random(seed);
            ProbedCluster cluster = new ProbedCluster(members, random);
            int[] left = {0};
            cluster.everyMilli(() -> {
                if (left[0]-- == 0) {
                    cluster.dropPackets(random.nextBoolean());
                    resetMinority(cluster, members, random);
                    left[0] = STEADY_MILLIS + random.nextInt(1_000);
                }
            });

            cluster.run(60_000);

            assertThat(cluster.candidates())
                    .as("members that stood, seed %d", seed)
                    .isEmpty();
        }
    }

    private static void resetMinority(ProbedCluster cluster, int members, Random random) {
        List<Integer> followers =
                new ArrayList<>(IntStream.range(1, members).boxed().toList());
        Collections.shuffle(followers, random);
        for (int i = 0; i < followers.size(); i++) {
            cluster.setReset(0, followers.get(i), i < (members - 1) / 2);
            int other = followers.get(random.nextInt(followers.size()));
            cluster.setReset(followers.get(i), other, random.nextBoolean());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void leaderThatSteppedDown_isReplaced(int members) {
        for (int seed = 0; seed < RUNS; seed++) {
            Random random = new Random(seed);
            ProbedCluster cluster = new ProbedCluster(members, random);
            cluster.run(1_000 + random.nextInt(1_000));
            cluster.stepDown();

            cluster.run(FOUND_MILLIS);

            assertThat(cluster.candidates())
                    .as("members that stood, seed %d", seed)
                    .hasSizeBetween(1, members == 3 ? 1 : 2);
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "5, 0", "5, 1"})
    void crashedLeader_isReplaced(int members, int crashedFollowers) {
        for (int seed = 0; seed < RUNS; seed++) {
            Random random = new Random(seed);
            ProbedCluster cluster = new ProbedCluster(members, random);
            cluster.run(1_000 + random.nextInt(1_000));
            IntStream.rangeClosed(0, crashedFollowers).forEach(cluster::crash);

            cluster.run(FOUND_MILLIS);

            assertThat(cluster.candidates())
                    .as("members that stood, seed %d", seed)
                    .hasSizeBetween(1, members == 3 ? 1 : 2);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void leaderWithoutAnswers_isReplaced(int members) {
        for (int seed = 0; seed < RUNS; seed++) {
            Random random = new Random(seed);
            ProbedCluster cluster = new ProbedCluster(members, random);
            cluster.run(1_000 + random.nextInt(1_000));
            cluster.dropPackets(true);
            cluster.crash(0);
            cluster.run(1_200);
            assertThat(cluster.candidates())
                    .as("members that stood, seed %d", seed)
                    .hasSizeBetween(1, members == 3 ? 1 : 2);
        }
    }

    @Test
    void followerWithAnOlderLog_leavesTheElectionToTheOther() {
        ProbedCluster cluster = new ProbedCluster(3, new Random(1));
        cluster.setLastLogIndex(2, 2); // node 1 would be the first candidate
        cluster.crash(0);

        cluster.run(10_000);

        assertThat(cluster.candidates()).containsExactly(2);
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "5, 2"})
    void withoutAMajority_noNodeStandsForElection(int members, int crashedFollowers) {
        ProbedCluster cluster = new ProbedCluster(members, new Random(1));
        IntStream.rangeClosed(0, crashedFollowers).forEach(cluster::crash);

        cluster.run(10_000);

        assertThat(cluster.candidates()).isEmpty();
    }
}
