// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MajorityGuardTest {
    private final MajorityGuard guard = new MajorityGuard(Duration.ofSeconds(30));

    private static Identity.Builder node(String name) {
        return Identity.newBuilder()
                .setNode(name)
                .setIncarnation("1")
                .setState(NodeState.MEMBER)
                .addAllPeers(List.of("a~1", "b~1", "c~1"))
                .setReady(true)
                .setUptimeMillis(30_000);
    }

    private boolean allows(Identity.Builder self, Identity.Builder... others) {
        return guard.allowsStop(
                self.build(), Stream.of(others).map(Identity.Builder::build).toList());
    }

    @Test
    void stop_needsAMajorityOfOtherSteadyVoters() {
        assertThat(allows(node("a"), node("b"), node("c"))).isTrue();
        assertThat(allows(node("a"), node("b"))).isFalse();
        assertThat(allows(node("a"), node("b"), node("c").setReady(false))).isFalse();
        assertThat(allows(node("a"), node("b"), node("c").setUptimeMillis(29_999)))
                .isFalse();
        assertThat(allows(node("a"), node("b"), node("c").setIncarnation("2"))).isFalse();
        assertThat(allows(node("a").addPeers("d~1").addPeers("e~1"), node("b"), node("c")))
                .isFalse();
        assertThat(allows(node("a").addPeers("d~1").addPeers("e~1"), node("b"), node("c"), node("d")))
                .isTrue();
    }

    @Test
    void memberOfAnEarlierRelease_countsWhenItAnswers() {
        assertThat(allows(node("a"), node("b"), node("c").clearReady().clearUptimeMillis()))
                .isTrue();
    }

    @Test
    void stop_isAllowedWhereWaitingCannotHelp() {
        assertThat(allows(node("removed"))).isTrue();
        assertThat(allows(node("a").clearPeers().addPeers("a~1").addPeers("b~1")))
                .isTrue();
    }

    @Test
    void twoStopsTogether_stopTheCluster() {
        assertThat(allows(node("a"), node("b"))).isFalse();
        assertThat(allows(node("a"), node("b").setAwaitsStop(true))).isTrue();
    }

    @Test
    void rollbackDuringAWait_stopsNeitherNode_andLaterOneAtATime() {
        assertThat(allows(node("b"), node("a").setAwaitsStop(true))).isFalse();
        assertThat(allows(node("b"), node("a"))).isFalse();
        Identity.Builder later = node("b").setAwaitsStop(true).setUptimeMillis(40_000);
        assertThat(allows(later, node("a").setAwaitsStop(true))).isFalse();
        assertThat(allows(later, node("a"), node("c").setAwaitsStop(true))).isFalse();
        assertThat(allows(later, node("a").setAwaitsStop(true), node("c"))).isTrue();
    }

    @Test
    void lostMajority_endsTheWait_butAnElectionDoesNot() {
        assertThat(allows(node("a"), node("b"))).isFalse();
        assertThat(allows(node("a").setReady(false).setUptimeMillis(44_999))).isFalse();
        assertThat(allows(node("a").setReady(false).setUptimeMillis(45_000))).isTrue();
    }
}
