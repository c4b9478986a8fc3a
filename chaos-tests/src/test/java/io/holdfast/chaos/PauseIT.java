// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.pauses.PauseRun;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Short pauses of all nodes. {@code bin/holdfast chaos pauses} makes longer ones. */
class PauseIT {
    private static final Duration TTL = Duration.ofSeconds(2);

    @Test
    void clientThatLostItsSessionWhileAllNodesWerePaused_hasItsLockAgain_withItsNextSession()
            throws InterruptedException {
        assertThat(new PauseRun(1, TTL, TTL).run()).hasSize(1);
    }

    @Test
    void leaderThatStepsDownAfterAPause_isReplacedWithoutTheElectionTimeout() throws IOException {
        // Long timeouts leave the probe enough time on a busy machine.
        ClusterPlan plan = ClusterPlan.of(3).shortLived().withSettings("raft: {election-min: 4s, election-max: 5s}\n");
        try (ProcessCluster cluster = ProcessCluster.start(plan)) {
            cluster.awaitAllReady();
            long term = cluster.status(cluster.leader()).getTerm();
            cluster.nodes().forEach(cluster::stop);
            Await.pause(6_000); // a leader steps down after a pause longer than election-max
            cluster.nodes().forEach(cluster::cont);
            Await.until(Duration.ofMinutes(1), () -> highestTerm(cluster) > term, "no election has begun");

            StringBuilder logs = new StringBuilder();
            for (String node : cluster.nodes()) {
                logs.append(Files.readString(cluster.log(node)));
            }
            assertThat(logs).contains("standing for election, a majority considers the leader dead");
        }
    }

    private static long highestTerm(ProcessCluster cluster) {
        return cluster.nodes().stream()
                .mapToLong(node -> cluster.status(node).getTerm())
                .max()
                .orElseThrow();
    }
}
