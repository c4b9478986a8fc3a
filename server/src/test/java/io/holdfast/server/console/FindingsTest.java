// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Finding;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.PrefixQuota;
import io.holdfast.protocol.v1.PrefixUsage;
import io.holdfast.server.discovery.PeerDiscovery;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FindingsTest {
    private static NodeStatus.Builder node(String name) {
        return NodeStatus.newBuilder().setNode(name).setState(NodeState.MEMBER);
    }

    private static List<String> of(NodeStatus.Builder... nodes) {
        return brief(
                Findings.ofNodes(Stream.of(nodes).map(NodeStatus.Builder::build).toList(), Instant.EPOCH));
    }

    private static List<String> brief(List<Finding> findings) {
        return findings.stream()
                .map(each -> each.getType() + (each.getCritical() ? "!" : " ") + each.getSubject())
                .toList();
    }

    @Test
    void leaderWithoutAMajority_isNoLeader() {
        assertThat(of(
                        node("a").setServing(true).setNotReady("no contact"),
                        node("b").clearState().setNotReady("down")))
                .containsExactly("NO_LEADER!", "NODE_NOT_READY a", "NODE_DOWN b");
    }

    @Test
    void nodeThatRefusesItsStatus_isNoProblem() {
        assertThat(of(node("a"), node("b").clearState().setNotReady(PeerDiscovery.STATUS_REFUSED)))
                .isEmpty();
    }

    @Test
    void disksAndLag_areReportedOnce_criticalFirst() {
        NodeStatus.Builder leader = node("a").setServing(true).addLowDisks("b");
        leader.addMembershipBuilder().setNode("b").setLagMillis(5_001);
        leader.addMembershipBuilder().setNode("c").setLagMillis(5_000);
        assertThat(of(
                        leader,
                        node("b").addLowDisks("b"),
                        node("c").setStalled(true).setNotReady("sync")))
                .containsExactly("DISK_LOW!b", "NODE_STALLED c", "NODE_LAGGING b");
    }

    @Test
    void certificate_isReportedTwoWeeksBeforeItExpires() {
        NodeStatus.Builder node = node("a");
        LongStream.of(15, 13, -1).forEach(days -> node.addCertificatesBuilder().setNotAfterMillis(days * 86_400_000));
        assertThat(of(node)).containsExactly("CERTIFICATE_EXPIRING!a", "CERTIFICATE_EXPIRING a");
    }

    @Test
    void quota_isReportedAboveNineTenths() {
        List<PrefixUsage> usage = Stream.of(90, 91, 100)
                .map(used -> PrefixUsage.newBuilder()
                        .setPrefix("p" + used)
                        .setBytes(used)
                        .setObjects(5)
                        .setQuota(PrefixQuota.newBuilder().setBytes(100))
                        .build())
                .toList();
        assertThat(brief(Findings.ofObjects(List.of(), usage)))
                .containsExactly("QUOTA_NEARLY_USED!p100", "QUOTA_NEARLY_USED p91");
    }
}
