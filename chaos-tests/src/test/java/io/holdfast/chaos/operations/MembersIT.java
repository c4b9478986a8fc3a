// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Grows, repairs and shrinks one cluster under load. A kill interrupts each kind of change, which is then repeated. */
@Timeout(900)
@Tag("nightly")
class MembersIT {
    private final ProcessCluster cluster =
            ProcessCluster.prepare(ClusterPlan.of(5).shortLived());
    private final Operator operator = new Operator(cluster);

    @Test
    void changesOfMembers_loseNothing() throws IOException {
        try (cluster) {
            cluster.keepFolder(true);
            operator.configure(3, "");
            operator.start("n1", "n2", "n3");
            operator.awaitReady("n1", "n2", "n3");
            try (Ledger ledger =
                    new Ledger(cluster.config().requireMember("n1").client().toString())) {
                grow(ledger);
                restartWithAnOldFile(ledger);
                replace(ledger);
                shrink(ledger);
                refuseToLoseTheQuorum(ledger);
            }
            cluster.keepFolder(false);
        }
    }

    private void grow(Ledger ledger) throws IOException {
        operator.configure(5, "");
        operator.start("n4", "n5");
        String frozen = cluster.nodes().stream()
                .filter(node -> !node.equals(cluster.leader()))
                .findFirst()
                .orElseThrow();
        cluster.stop(frozen);
        assertThat(operator.refused("member add n4")).contains("could lose the quorum");
        cluster.cont(frozen);
        operator.awaitReady("n1", "n2", "n3");
        assertThat(operator.refused("member replace n4")).contains("there is no member n4");

        operator.interrupt("member add n4", "adding learner", "n4");
        operator.run("member add n4");
        ledger.awaitProgress("add, learner killed");
        operator.interrupt("member add n5", "adding learner", cluster.leader());
        operator.awaitReady("n1", "n2", "n3", "n4");
        operator.run("member add n5");
        ledger.awaitProgress("add, leader killed");

        assertThat(operator.run("member add n5")).contains("is a member already; the members are n1, n2, n3, n4, n5");
        cluster.awaitAllReady();
        cluster.requireEqualHashes();
    }

    private void restartWithAnOldFile(Ledger ledger) throws IOException {
        operator.run("leader transfer n5");
        ledger.awaitProgress("transfer");
        operator.configure(3, "");
        cluster.kill9("n1");
        operator.start("n1");
        cluster.awaitAllReady();
        operator.run("leader transfer n1");

        assertThat(operator.run("member list"))
                .contains("n4 is a member, but is not in", "n5 is a member, but is not in");
        operator.configure(5, "");
        ledger.awaitProgress("transfer to a node that was killed");
    }

    private void replace(Ledger ledger) {
        cluster.kill9("n2");
        cluster.wipe("n2");
        operator.start("n2");
        assertThat(operator.refused("member add n2")).contains("use 'member replace n2'");

        operator.interrupt("member replace n2", "removing member", cluster.leader());
        Operator.Output again = operator.attempt("member replace n2");
        if (again.code() != 0) { // the removal was committed before the kill
            assertThat(again.text()).contains("Run 'member add n2'");
            operator.run("member add n2");
        }

        cluster.awaitAllReady();
        ledger.awaitProgress("replace, leader killed");
        cluster.requireEqualHashes();
    }

    private void shrink(Ledger ledger) throws IOException {
        operator.run("leader transfer n1");
        operator.interrupt("member remove n5", "removing member", "n1");
        operator.run("member remove n5");
        awaitRemoved("n5");
        operator.awaitReady("n1", "n2", "n3", "n4");
        ledger.awaitProgress("remove, leader killed");

        operator.run("leader transfer n4");
        assertThat(operator.run("member remove n4")).contains("n4 was removed; the members are n1, n2, n3");
        awaitRemoved("n4");
        ledger.awaitProgress("remove the leader");

        operator.configure(3, "");
        assertThat(operator.run("status")).contains("of 3 voters").doesNotContain("Warning");
        operator.run("hash");
    }

    private void awaitRemoved(String node) {
        operator.awaitLog(node, "this node was removed from the cluster");
        cluster.kill9(node);
    }

    private void refuseToLoseTheQuorum(Ledger ledger) {
        operator.run("leader transfer n1");
        cluster.kill9("n2");

        assertThat(operator.refused("member remove n3")).contains("could lose the quorum", "[n2]");
        assertThat(operator.refused("leader transfer n2")).contains("n2 does not respond, so it cannot lead");
        assertThat(operator.refused("hash")).contains("not compared: n2");
        operator.run("member remove n2");
        ledger.awaitProgress("remove a node that is down");
    }
}
