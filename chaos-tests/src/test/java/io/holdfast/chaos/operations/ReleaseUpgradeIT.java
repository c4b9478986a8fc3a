// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import static io.holdfast.chaos.operations.Operator.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClientProcess;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.cluster.Program;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.value.Typecode;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.NodeStatus;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestWatcher;

/**
 * Follows docs/operations/upgrade.md from the last release to this build, back, and forward for good, under load from
 * the client of that release. After a failure, the data and the logs stay in the cluster's folder.
 */
@Timeout(1800)
@Tag("nightly")
class ReleaseUpgradeIT {
    /** Commit of the last release. */
    private static final String RELEASE = System.getProperty("release", "da5f58a");

    /** Maven shows only the number of skipped tests. */
    @RegisterExtension
    static final TestWatcher PRINTS_WHY_SKIPPED = new TestWatcher() {
        @Override
        public void testAborted(ExtensionContext context, Throwable cause) {
            System.out.println(cause.getMessage());
        }
    };

    private final Set<String> upgraded = new HashSet<>();
    private ReleaseBuild release;
    private ProcessCluster cluster;
    private Operator operator;
    private ClientProcess load;

    @Test
    void rollingUpgradeAndRollback_keepDataLocksAndSessions_andTheReplicasEqual() throws Exception {
        release = ReleaseBuild.of(RELEASE, Path.of("..").toRealPath(), Path.of("target", "releases"));
        try (ProcessCluster started = ProcessCluster.start(plan())) {
            cluster = started;
            cluster.keepFolder(true);
            System.out.println("data and logs in " + cluster.folder());
            operator = new Operator(cluster);
            startLoad();
            Path config = cluster.config().file();
            String settings = Files.readString(config);
            int version = status("n1").getClusterVersion();
            Files.writeString(config, settings + "\nmax-version: " + version + "\n");
            upgradeAllNodes();
            assertThat(status("n3").getClusterVersion()).isEqualTo(version);
            rollBack();
            Files.writeString(config, settings);
            finishUpgrade();
            ClientProcess.Event totals = load.ask("finish", PATIENCE);
            System.out.println(totals.text());
            checkData(totals.number(1), totals.number(2));
            checkHashes("after the load");
            cluster.keepFolder(false);
        }
    }

    private ClusterPlan plan() {
        return ClusterPlan.of(3)
                .shortLived()
                .withSettings("snapshots: {apply-time: 1h, interval: 1h}\n") // the test chooses their positions
                .withJvmOptions("-XshowSettings:properties") // writes the class path into the log
                .withEnvironment(member ->
                        upgraded.contains(member.name()) ? Map.of() : Map.of("CLASSPATH", release.nodeClassPath()));
    }

    private void startLoad() throws IOException, URISyntaxException {
        Path program = Path.of(UpgradeLoad.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<String> withRelease =
                List.of("env", "CLASSPATH=" + release.clientClassPath() + File.pathSeparator + program);
        load = ClientProcess.start(
                cluster, "load", Program.of(UpgradeLoad.class, List.of()).behind(withRelease));
        assertThat(load.await("started ", PATIENCE).text()).contains(RELEASE + "/client/target/");
    }

    private void upgradeAllNodes() {
        // n1 has no snapshot, so this build applies the whole log of the release. The others apply a part of it.
        awaitProgress();
        long early = snapshot("n2");
        awaitProgress();
        long late = snapshot("n3");
        assertThat(early).isPositive().isLessThan(late);
        checkWithLeader("n2");

        upgrade("n1", 0);
        checkWithLeader("n1");
        checkWithLeader("n2");

        upgrade("n2", early);
        checkWithLeader("n3");
        checkWithLeader("n2");

        upgrade("n3", late);
        checkWithLeader("n3");
    }

    private void rollBack() {
        snapshot("n2"); // the release opens a store of this build, and on the other nodes applies its entries
        cluster.nodes().forEach(node -> replace(node, false));
        checkWithLeader("n1");
    }

    private void finishUpgrade() {
        cluster.nodes().forEach(node -> replace(node, true));
        Await.until(
                PATIENCE,
                () -> cluster.nodes().stream()
                        .allMatch(node -> status(node).getClusterVersion() == ClusterVersions.LATEST),
                "the version has not risen");
        checkHashes("when the version has risen");
        checkWithLeader("n3");
    }

    private long snapshot(String node) {
        cluster.awaitCaughtUp(node);
        return cluster.snapshot(node);
    }

    private void replace(String node, boolean withThisBuild) {
        assertThat(cluster.terminate(node)).isZero();
        int before = operator.log(node).length();
        assertThat(withThisBuild ? upgraded.add(node) : upgraded.remove(node)).isTrue();
        cluster.restart(node);
        awaitProgress();
        cluster.awaitAllReady();
        assertThat(operator.log(node).substring(before).contains(RELEASE + "/cli/target/"))
                .as("whether %s runs the release", node)
                .isNotEqualTo(withThisBuild);
    }

    private void upgrade(String node, long snapshot) {
        assertThat(operator.log(node)).as("the class path of %s", node).contains(RELEASE + "/cli/target/");
        replace(node, true);
        assertThat(status(node).getSnapshotIndex())
                .as("the snapshot of %s", node)
                .isEqualTo(snapshot);
    }

    /** Checks the load and the hashes in one term of this leader. Repeats if a busy machine causes an election. */
    private void checkWithLeader(String node) {
        Await.until(
                PATIENCE,
                () -> {
                    operator.attempt("leader transfer " + node);
                    NodeStatus before = status(cluster.leader());
                    awaitProgress();
                    checkHashes("with leader " + before.getNode());
                    return before.getNode().equals(node) && status(node).getTerm() == before.getTerm();
                },
                node + " does not stay the leader");
    }

    private NodeStatus status(String node) {
        return Await.answer(PATIENCE, () -> cluster.view(node).status(), cluster::condition);
    }

    private void awaitProgress() {
        assertThat(load.failures()).isEmpty();
        load.ask("progress", PATIENCE);
    }

    private void checkHashes(String when) {
        assertThatCode(cluster::requireEqualHashes)
                .as("hashes %s; upgraded: %s", when, upgraded)
                .doesNotThrowAnyException();
    }

    /** Reads with the client of this build, because users upgrade their clients last. */
    private void checkData(long writes, long turns) throws InterruptedException {
        List<Long> numbers = LongStream.rangeClosed(1, writes).boxed().toList();
        try (HoldfastClient client = HoldfastClient.builder()
                .addresses(cluster.addresses())
                .ttl(Duration.ofMinutes(1))
                .connect()) {
            assertThat(client.value(UpgradeLoad.TURNS, Typecode.INT64, 0L).get())
                    .isEqualTo(turns);
            assertThat(client.value(UpgradeLoad.SUM, Typecode.INT64, 0L).get()).isEqualTo(writes * (writes + 1) / 2);
            assertThat(client.list(UpgradeLoad.LIST, Long.class).copy()).isEqualTo(numbers);
            assertThat(client.dict(UpgradeLoad.DICT, Long.class, Long.class).copy())
                    .isEqualTo(numbers.stream().collect(Collectors.toMap(number -> number, number -> -number)));
            List<Long> items = new ArrayList<>();
            while (client.queue(UpgradeLoad.QUEUE, Long.class).drainTo(items) > 0) {
                assertThat(items).hasSizeLessThanOrEqualTo(numbers.size());
            }
            assertThat(items).isEqualTo(numbers);
        }
    }
}
