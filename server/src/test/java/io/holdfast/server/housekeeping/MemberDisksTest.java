// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.admission.LowDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberDisksTest {
    @TempDir
    private Path folder;

    private final List<Identity> answers = new ArrayList<>();
    private long now = 5;

    private MemberDisks disks(boolean ownIsLow) {
        NodeConfig.Disk disk = new NodeConfig.Disk(ownIsLow ? Long.MAX_VALUE : 0, 0);
        DiskGuard own = new DiskGuard(disk, folder, (why, cause) -> {
            throw new AssertionError(why, cause);
        });
        return new MemberDisks("n1", own, () -> answers, () -> now);
    }

    private static Identity answer(String node, boolean low) {
        return Identity.newBuilder()
                .setNode(node)
                .setState(NodeState.MEMBER)
                .setDiskLow(low)
                .build();
    }

    private void answers(Identity... identities) {
        answers.clear();
        answers.addAll(List.of(identities));
    }

    @Test
    void lackOfRoomToCompact_makesADiskVeryLow() {
        DiskGuard own = new DiskGuard(new NodeConfig.Disk(0, 0), folder, (why, cause) -> {});
        MemberDisks disks = new MemberDisks("n1", own, () -> answers, () -> now);

        own.setLacksRoomToCompact(true);
        own.check();
        assertThat(disks.lowDisk()).contains(new LowDisk("n1", true));

        own.setLacksRoomToCompact(false);
        assertThat(disks.lowDisk()).isEmpty();
    }

    @Test
    void veryLowDisk_comesBeforeLowOnes() {
        MemberDisks disks = disks(true);
        answers(
                answer("n2", true),
                answer("n3", true).toBuilder().setDiskVeryLow(true).build());
        assertThat(disks.lowDisk()).hasValue(new LowDisk("n1", false));

        disks.refresh();

        assertThat(disks.lowDisk()).hasValue(new LowDisk("n3", true));
    }

    @Test
    void noDiskIsLow_whereNoneIsReported() {
        MemberDisks disks = disks(false);
        answers(answer("n2", false), answer("n3", false));
        disks.refresh();

        assertThat(disks.lowDisk().map(LowDisk::node)).isEmpty();
        assertThat(disks.lowNodes()).isEmpty();
    }

    @Test
    void anotherMembersDisk_counts_andIsNamed_untilItReportsOtherwise() {
        MemberDisks disks = disks(false);
        answers(answer("n2", false), answer("n3", true));
        disks.refresh();
        assertThat(disks.lowDisk().map(LowDisk::node)).hasValue("n3");
        assertThat(disks.lowNodes()).containsExactly("n3");

        answers(answer("n2", false), answer("n3", false));
        disks.refresh();
        assertThat(disks.lowDisk().map(LowDisk::node)).isEmpty();
    }

    @Test
    void ownDisk_counts_withoutAnyAnswer() {
        MemberDisks disks = disks(true);
        assertThat(disks.lowDisk().map(LowDisk::node)).hasValue("n1");

        answers(answer("n3", true), answer("n2", true));
        disks.refresh();
        assertThat(disks.lowDisk().map(LowDisk::node)).hasValue("n1");
        assertThat(disks.lowNodes()).containsExactly("n1", "n2", "n3");
    }

    @Test
    void memberThatDoesNotAnswer_keepsItsLastReport_for30Seconds() {
        MemberDisks disks = disks(false);
        answers(answer("n3", true));
        disks.refresh();
        answers();

        now += TimeUnit.SECONDS.toNanos(30);
        disks.refresh();
        assertThat(disks.lowDisk().map(LowDisk::node)).hasValue("n3");

        now++;
        disks.refresh();
        assertThat(disks.lowDisk().map(LowDisk::node)).isEmpty();
    }

    @Test
    void rareRefresh_asksAfter30Seconds_andWhileADiskIsLow() {
        MemberDisks disks = disks(false);
        answers(answer("n3", false));
        disks.refresh();
        answers(answer("n3", true));

        now += TimeUnit.SECONDS.toNanos(30) - 1;
        disks.refreshRarely(1);
        assertThat(disks.lowNodes()).isEmpty();

        now++;
        disks.refreshRarely(1);
        assertThat(disks.lowNodes()).containsExactly("n3");

        answers(answer("n3", false));
        disks.refreshRarely(1);
        assertThat(disks.lowNodes()).isEmpty();
    }

    @Test
    void rareRefresh_asksAgain_afterAMissingAnswer() {
        MemberDisks disks = disks(false);
        answers(answer("n2", false));
        disks.refresh();
        answers(answer("n2", false), answer("n3", true));

        disks.refreshRarely(2);

        assertThat(disks.lowNodes()).containsExactly("n3");
    }

    @Test
    void nodeThatIsNoMember_doesNotCount() {
        MemberDisks disks = disks(false);
        answers(answer("n3", true));
        disks.refresh();
        answers(answer("n3", true).toBuilder().setState(NodeState.UNADMITTED).build());
        disks.refresh();

        assertThat(disks.lowDisk().map(LowDisk::node)).isEmpty();
    }

    @Test
    void reports_areForgotten_whenTheNodeDoesNotLead() {
        MemberDisks disks = disks(false);
        answers(answer("n3", true));
        disks.refresh();

        disks.clear();

        assertThat(disks.lowDisk().map(LowDisk::node)).isEmpty();
        assertThat(disks.lowNodes()).isEmpty();
    }
}
