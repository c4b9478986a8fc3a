// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.config.Endpoint;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterConnectionTest {
    private static final Endpoint ADDRESS = Endpoint.parse("127.0.0.1:7400");
    private static final String NO_LEADER = "no node leads. Start a majority";

    private static MemberView silent(String name) {
        return new MemberView(name, ADDRESS, Optional.empty(), "does not respond");
    }

    private static MemberView node(String name, long term, String leader, String notReady) {
        NodeStatus status = NodeStatus.newBuilder()
                .setNode(name)
                .setTerm(term)
                .setLeader(leader)
                .setNotReady(notReady)
                .build();
        return new MemberView(name, ADDRESS, Optional.of(status), "");
    }

    private static String noLeader(MemberView... views) {
        return ClusterConnection.noLeader(List.of(views));
    }

    @Test
    void noLeader_readyFollowerOfSilentNode_namesThatLeader() {
        assertThat(noLeader(silent("n1"), node("n2", 4, "n1", "catching up"), node("n3", 4, "n1", "")))
                .startsWith("the leader n1 does not respond to this command")
                .endsWith("n1 does not respond; n2 catching up; n3 is ready");
    }

    @Test
    void noLeader_followerHasLostContact_asksForAMajority() {
        assertThat(noLeader(silent("n1"), silent("n2"), node("n3", 4, "n1", "no contact")))
                .startsWith(NO_LEADER);
    }

    @Test
    void noLeader_laterTermHasBegun_ignoresTheFormerLeader() {
        assertThat(noLeader(silent("n1"), node("n2", 4, "n1", ""), node("n3", 5, "", "no leader")))
                .startsWith(NO_LEADER);
    }

    @Test
    void noLeader_namedLeaderRespondsWithoutServing_isNotCalledUnreachable() {
        assertThat(noLeader(node("n1", 4, "", "stopping"), node("n2", 4, "n1", ""), silent("n3")))
                .startsWith(NO_LEADER);
    }

    @Test
    void noLeader_allAreSilent_asksForTheCluster() {
        assertThat(noLeader(silent("n1"), silent("n2"))).startsWith("no node responds. Start the cluster");
    }
}
