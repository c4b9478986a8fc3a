// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.PowerLoss;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.report.RunResult;
import io.holdfast.chaos.run.ChaosRun;
import io.holdfast.chaos.run.Scenario;
import io.holdfast.chaos.scenario.RoundBug;
import io.holdfast.chaos.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs each scenario briefly; its command makes a long run. */
@Timeout(1800)
@Tag("long")
class ScenariosIT {
    private static final Path REPORTS = Path.of("target/chaos-reports");
    private static final long SEED = Long.getLong("seed", 1);

    @TempDir
    private Path folder;

    @Test
    @Tag("nightly")
    void power_inTenLosses_losesNoWrite_andEachDamagedLogIsRefused() throws Exception {
        assumeCompiler();
        requireValid(
                Scenarios.power(Long.getLong("seed", System.nanoTime()), 10),
                "register",
                "exactly-once",
                "lock-order",
                "replica");
    }

    @Test
    @Tag("nightly")
    void shortRun_ofTries_isValid_andItsControlIsDetected() throws Exception {
        requireValid(Scenarios.tries(SEED, Integer.getInteger("freezes", 2)), "holder", "control");
    }

    @Test
    void shortRun_ofStale_findsNoOldValue() throws Exception {
        requireValid(Scenarios.stale(SEED, 6, List.of()), "fresh-read");
    }

    @Test
    @Tag("nightly")
    void stale_detectsEachPlantedBug() throws Exception {
        requireValid(Scenarios.stale(SEED, 100, List.of(RoundBug.values())), "fresh-read", "controls");
    }

    @ParameterizedTest
    @EnumSource
    void plantedBug_compiles(RoundBug bug) throws IOException {
        assertThat(bug.compile(folder)).isNotEmptyDirectory();
    }

    @Test
    @Tag("nightly")
    void pauses_leaveTheLockToTheNextSessionOfItsHolder() throws Exception {
        Duration ttl = Duration.ofSeconds(2);
        requireValid(Scenarios.pauses(SEED, 1, ttl, ttl, LivenessChecker.BOUND), "replica");
    }

    private static void requireValid(Scenario scenario, String... rules) throws Exception {
        RunResult result = new ChaosRun(scenario, REPORTS, System.out).run();

        assertThat(result.verdict()).as("%s", result).isEqualTo(Verdict.VALID);
        assertThat(result.findings()).extracting(each -> each.rule().name()).contains(rules);
    }

    private void assumeCompiler() {
        try {
            PowerLoss.prepare(folder);
        } catch (IOException e) {
            abort(e.getMessage());
        }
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

    @Test
    void followerWithTheSmallerId_succeedsAPausedLeader_althoughTheOtherOneTimesOutFirst() throws IOException {
        ClusterPlan plan = ClusterPlan.of(3).shortLived().withSettings("raft: {election-min: 2s, election-max: 3s}\n");
        try (ProcessCluster cluster = ProcessCluster.start(plan)) {
            cluster.awaitAllReady();
            cluster.terminate("n1");
            Path config = cluster.config().file();
            // Only n1 reads the file again, so its random election timeout is usually the longer one.
            Files.writeString(config, Files.readString(config).replace("election-max: 3s", "election-max: 60s"));
            String leader = cluster.leader();
            cluster.restart("n1");
            cluster.awaitAllReady();
            String other = leader.equals("n2") ? "n3" : "n2";
            cluster.awaitCaughtUp("n1");
            cluster.awaitCaughtUp(other);

            cluster.stop(leader);

            Await.until(
                    Duration.ofMinutes(1),
                    () -> cluster.status("n1").getServing()
                            || cluster.status(other).getServing(),
                    "no follower has become the leader");
            assertThat(cluster.status(other).getLeader()).isEqualTo("n1");
        }
    }

    private static long highestTerm(ProcessCluster cluster) {
        return cluster.nodes().stream()
                .mapToLong(node -> cluster.status(node).getTerm())
                .max()
                .orElseThrow();
    }
}
