// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.links;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClientProcess;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.network.NodeNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A leader with a majority keeps its leadership while links between nodes reset connections. Skipped without network
 * namespaces.
 */
@Timeout(300)
@Tag("nightly")
class ResetLinksIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final long RESET_MILLIS = 1_000;
    private static final long RESTORED_MILLIS = 500;

    /** This run is too short to check the latencies of writes on a busy machine. */
    @Test
    void resetLinks_leaderIsKept() throws IOException {
        run(4, 4);
    }

    @Test
    void resetLinksForTwoMinutes_writesGoOn() throws IOException {
        assertThat(run(40, 60))
                .as("longest time without an acknowledged write, in ms")
                .isLessThan(1_000);
    }

    /** Returns the longest time without an acknowledged write, in milliseconds. */
    private static long run(int resets, int turns) throws IOException {
        try (NodeNetwork network = network();
                ProcessCluster cluster = ProcessCluster.start(ClusterPlan.on(network.hosts()))) {
            cluster.keepFolder(true); // shows why a test failed
            ClientProcess writer =
                    ClientProcess.start(cluster, "writer", Duration.ofSeconds(10), "add", "links/writes", "1000000");
            writer.await("added 100", PATIENCE);
            String leader = cluster.leader();
            String follower = cluster.follower();
            long term = cluster.status(leader).getTerm();
            int before = writer.events().size();

            resetOneLink(network, number(leader), number(follower), resets);
            resetEachLinkInTurn(network, turns);

            assertThat(cluster.status(cluster.leader()).getTerm())
                    .as("term; logs in %s", cluster.folder())
                    .isBetween(term, term + 1);
            assertThat(Files.readString(cluster.log(follower)))
                    .as("the follower met a leader that refuses connections")
                    .contains("leader does not answer this node");
            assertThat(writer.failures()).isEmpty();
            List<ClientProcess.Event> writes = writer.events(); // one copy, because the writer continues
            long longest = longestGapMillis(writes.subList(before, writes.size()));
            System.out.printf(
                    "longest gap %d ms, new terms: %d%n",
                    longest, cluster.status(cluster.leader()).getTerm() - term);
            cluster.keepFolder(false);
            return longest;
        }
    }

    private static void resetOneLink(NodeNetwork network, int a, int b, int resets) throws IOException {
        for (int i = 0; i < resets; i++) {
            network.reset(a, b);
            Await.pause(RESET_MILLIS);
            network.restore(a, b);
            Await.pause(RESTORED_MILLIS);
        }
    }

    private static void resetEachLinkInTurn(NodeNetwork network, int turns) throws IOException {
        for (int i = 0; i < turns; i++) {
            int a = i % 3 + 1;
            int b = (i + 1) % 3 + 1;
            network.reset(a, b);
            Await.pause(RESET_MILLIS);
            network.restore(a, b);
        }
    }

    private static int number(String node) {
        return Integer.parseInt(node.substring(1));
    }

    private static long longestGapMillis(List<ClientProcess.Event> writes) {
        long longest = 0;
        for (int i = 1; i < writes.size(); i++) {
            longest =
                    Math.max(longest, writes.get(i).nanos() - writes.get(i - 1).nanos());
        }
        return TimeUnit.NANOSECONDS.toMillis(longest);
    }

    private static NodeNetwork network() {
        try {
            return NodeNetwork.of(3);
        } catch (IOException e) {
            return abort("no network namespaces here: " + e.getMessage());
        }
    }
}
