// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.fixture.Configs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the conclusions of n1, whose folder belongs to the cluster "own", from the identities of the others. */
class MembershipCheckTest {
    @TempDir
    private Path parent;

    private DataFolder folder;
    private String self;

    @BeforeEach
    void join() throws Exception {
        folder = DataFolder.open(Configs.of("blue", parent, 3).node("n1"));
        self = folder.peerId().toString();
        folder.joined("own", List.of(self, "n2~2", "n3~3"), 0);
    }

    @AfterEach
    void close() {
        folder.close();
    }

    private static Identity member(String node, String cluster, String... peers) {
        return Identity.newBuilder()
                .setNode(node)
                .setState(NodeState.MEMBER)
                .setClusterId(cluster)
                .addAllPeers(List.of(peers))
                .build();
    }

    private String problem(Identity... answers) {
        return new MembershipCheck(folder, 3, () -> List.of(answers)).problem();
    }

    @Test
    void nothingSpeaksAgainstIt() {
        assertThat(problem()).isEmpty();
        assertThat(problem(member("n2", "own", self, "n2~2", "n3~3"))).isEmpty();
    }

    @Test
    void anotherHasTakenItsPlace() {
        assertThat(problem(member("n2", "own", "n1~0", "n2~2", "n3~3")))
                .isEqualTo("this node was replaced by [n1~0, n2~2, n3~3] while it was down: empty " + folder.path()
                        + " before you use it again");
    }

    @Test
    void mostNodesAreOfAnotherCluster() {
        assertThat(problem(
                        member("n2", "other", "n1~0", "n2~0", "n3~0"), member("n3", "other", "n1~0", "n2~0", "n3~0")))
                .startsWith("the data folder " + folder.path()
                        + " belongs to the cluster own, but n2, n3 belong to the cluster other")
                .contains("empty the folder, start the node and run 'bin/holdfast member replace n1'");
    }

    @Test
    void oneNodeOfAnotherCluster_mayBeTheOneWithTheWrongFolder() {
        assertThat(problem(member("n2", "other", "n1~0", "n2~0", "n3~0"))).isEmpty();
        assertThat(problem(member("n2", "other", "n1~0", "n2~0"), member("n3", "own", self, "n2~2", "n3~3")))
                .isEmpty();
    }

    @Test
    void nodesOfAnEarlierRelease_giveNoId_andAreTrusted() {
        assertThat(problem(member("n2", "", self, "n2~2", "n3~3"), member("n3", "", self, "n2~2", "n3~3")))
                .isEmpty();
    }

    @Test
    void removal_isConcludedOnlyFromANewerAndSettledList() throws IOException {
        folder.joined("own", List.of(self, "n2~2", "n3~3"), 50);
        Identity.Builder without = member("n2", "own", "n2~2", "n3~3").toBuilder();

        assertThat(problem(without.setPeersIndex(49).build()))
                .as("before it was added")
                .isEmpty();
        assertThat(problem(without.setPeersIndex(60).build())).startsWith("this node was removed from the cluster");
        assertThat(problem(without.setPeersChanging(true).build()))
                .as("the removal can still fail")
                .isEmpty();
    }

    @Test
    void majority_isThatOfTheMembers_afterTheClusterHasGrown() {
        assertThat(new MembershipCheck(folder, 1, () -> List.of(member("n2", "other", "n2~0"))).problem())
                .isEmpty();
    }
}
