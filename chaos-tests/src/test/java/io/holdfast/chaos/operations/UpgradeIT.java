// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.cluster.SystemCommand;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.server.json.ValueReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Restarts all nodes under load, from the first cluster version to the latest, and reloads the log of one. */
@Timeout(600)
@Tag("nightly")
class UpgradeIT {
    @Test
    void rollingRestart_failsNoCall_andRaisesTheVersionAfterTheLastNode() throws IOException {
        try (ProcessCluster cluster =
                        ProcessCluster.start(ClusterPlan.of(3).shortLived().withSettings("max-version: 1\n"));
                Ledger ledger = new Ledger(cluster.addresses())) {
            Operator operator = new Operator(cluster);
            operator.configure(3, "");
            for (String node : cluster.nodes()) {
                operator.run("leader transfer " + node); // the restart of a leader is the harder case
                ledger.awaitProgress("transfer");
                assertThat(cluster.status(node).getClusterVersion()).isEqualTo(ClusterVersions.FIRST);
                assertThat(cluster.terminate(node)).isZero();
                cluster.restart(node);
                cluster.awaitAllReady();
                ledger.awaitProgress("restart of the leader");
            }
            Await.until(
                    Operator.PATIENCE,
                    () -> cluster.status("n1").getClusterVersion() == ClusterVersions.LATEST,
                    "the version has not risen");
            cluster.requireEqualHashes();
            reloadLogging(operator);
            refuseAnEarlierRelease(operator);
        }
    }

    private static void reloadLogging(Operator operator) throws IOException {
        String pid = Long.toString(operator.cluster().status("n1").getProcessId());
        Files.writeString(operator.cluster().config().file(), "logging: {format: xml}\n", StandardOpenOption.APPEND);
        SystemCommand.run("sh", "-c", "kill -HUP " + pid);
        operator.awaitLog("n1", "configuration not reloaded");

        operator.configure(
                3, "logging: {format: json, levels: {org.apache.ratis.server.impl.StateMachineUpdater: debug}}\n");
        SystemCommand.run("sh", "-c", "kill -HUP " + pid);
        operator.awaitLog("n1", "\"level\":\"DEBUG\"");
        assertThat(operator.log("n1")
                        .lines()
                        .filter(line -> line.contains("\"DEBUG\""))
                        .limit(1)
                        .map(ValueReader::parse))
                .singleElement()
                .isInstanceOf(Map.class);
    }

    private static void refuseAnEarlierRelease(Operator operator) throws IOException {
        String node = operator.cluster().follower();
        operator.cluster().kill9(node);
        operator.cluster().wipe(node);
        operator.configure(3, "max-version: 1\n");
        operator.start(node);
        assertThat(operator.refused("member replace " + node)).contains("supports versions up to 1");
    }
}
