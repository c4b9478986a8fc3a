// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

class RoomReportsTest {
    private static final RaftPeerId N2 = RaftPeerId.valueOf("n2~1");
    private static final RaftPeerId N3 = RaftPeerId.valueOf("n3~1");
    private static final List<RaftPeerId> BOTH = List.of(N2, N3);

    private long now;
    private int losses;
    private final RoomReports reports = new RoomReports(() -> now);

    @Test
    void eachFollower_needsARecentReport() {
        reports.reported(N2, true);
        assertThat(reports.haveRoom(BOTH)).isFalse();

        now += RoomReports.VALID_NANOS;
        reports.reported(N3, true);
        assertThat(reports.haveRoom(BOTH)).isTrue();

        now++;
        assertThat(reports.haveRoom(BOTH)).isFalse();
    }

    @Test
    void lossOfRoom_isSignalledOnce() {
        reports.attach(() -> true, () -> losses++);
        reports.reported(N2, false);
        reports.reported(N2, true);
        assertThat(losses).isZero();

        reports.reported(N2, false);
        reports.reported(N2, false);

        assertThat(losses).isOne();
        assertThat(reports.haveRoom(List.of(N2))).isFalse();
    }

    @Test
    void node_claimsNoRoom_untilItWatchesItsDisk() {
        assertThat(reports.hasOwnRoom()).isFalse();
        reports.attach(() -> true, () -> {});
        assertThat(reports.hasOwnRoom()).isTrue();
    }
}
