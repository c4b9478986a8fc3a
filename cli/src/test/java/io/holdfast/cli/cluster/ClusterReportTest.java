// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.MemberStatus;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.remote.MemberView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the warnings of {@code status} and {@code member list}. */
class ClusterReportTest {
    private static MemberView view(String name, NodeStatus.Builder status) {
        return new MemberView(
                name, new Endpoint(name, 1), Optional.of(status.setNode(name).build()), "");
    }

    private static NodeStatus.Builder of(String cluster, String... lowDisks) {
        return NodeStatus.newBuilder().setClusterId(cluster).addAllLowDisks(List.of(lowDisks));
    }

    private static List<String> warnings(MemberView... views) {
        return new ClusterReport(List.of(views), Optional.empty()).warnings();
    }

    @Test
    void healthyNodes_causeNoWarning() {
        assertThat(warnings(view("n1", of("5f3a")), view("n2", of("")))).isEmpty();
    }

    @Test
    void stalledNode_isAFailure_butOneThatCatchesUpIsNot() {
        MemberView leader = view("n1", of("5f3a").setServing(true));
        MemberView behind = view("n2", of("5f3a").setNotReady("catching up"));
        MemberView stalled = view("n3", of("5f3a").setStalled(true));

        assertThat(new ClusterReport(List.of(leader, behind), Optional.empty()).failure())
                .isEmpty();
        assertThat(new ClusterReport(List.of(leader, behind, stalled), Optional.empty()).failure())
                .contains("the disk makes no progress on n3; check its volume");
    }

    @Test
    void lowDisks_areListedOnce() {
        assertThat(warnings(view("n1", of("5f3a", "n3", "n2")), view("n2", of("5f3a", "n2"))))
                .singleElement()
                .asString()
                .startsWith("Low disk: n2, n3. ");
    }

    @Test
    void nodesOfDifferentClusters_areListedByCluster() {
        assertThat(warnings(view("n1", of("5f3a")), view("n2", of("77ab")), view("n3", of("5f3a"))))
                .singleElement()
                .asString()
                .contains("n1, n3 of 5f3a; n2 of 77ab.");
    }

    @Test
    void eachDifferenceFromTheFile_isAWarning(@TempDir Path folder) throws IOException {
        ClusterConfig file = ConfigReader.read(Files.writeString(folder.resolve("holdfast.yaml"), """
                cluster: test
                nodes:
                  n1: {client: a:1, raft: a:2, http: a:3, data: n1}
                  n2: {client: b:1, raft: b:2, http: b:3, data: n2}
                """));
        NodeStatus.Builder leader = of("5f3a")
                .setServing(true)
                .addMembership(MemberStatus.newBuilder()
                        .setNode("n1")
                        .setClientAddress("a:1")
                        .setRaftAddress("a:9"))
                .addMembership(MemberStatus.newBuilder()
                        .setNode("n3")
                        .setLearner(true)
                        .setLagEntries(7)
                        .setLagMillis(1_500));
        ClusterReport report = new ClusterReport(List.of(view("n1", leader)), Optional.of(file));

        assertThat(report.withWarnings(report.memberTable().toString()))
                .containsPattern("n3 +learner +7 entries, 1.5 s")
                .contains("n1 has the addresses a:1 and a:9", "n3 is a member, but is not in", "Run 'member add n2'");
    }
}
