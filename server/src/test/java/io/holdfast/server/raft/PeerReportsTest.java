// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

class PeerReportsTest {
    private static final List<RaftPeerId> OTHERS =
            Stream.of("n2", "n3", "n4", "n5").map(RaftPeerId::valueOf).toList();

    private final PeerReports reports = new PeerReports();

    @Test
    void reportOfTheLeader_countsInItsTerm_untilALaterOneArrives() {
        reports.leaderReported(2, 70, 500, 450);
        reports.leaderReported(2, 60, 400, 400);
        reports.leaderReported(1, 50, 600, 600);

        assertThat(reports.ofLeader(2)).isEqualTo(new StalenessTracker.LeaderReport(2, 500, 70, 450));
        assertThat(reports.ofLeader(3)).isNull();
    }

    @Test
    void leader_isAsOldAsTheLastMemberOfAMajority() {
        assertThat(reports.majorityAt(2, List.of(), 900)).hasValue(900);
        reports.followerReported(OTHERS.get(0), 2, 800);
        assertThat(reports.majorityAt(2, OTHERS.subList(0, 2), 900)).hasValue(800);
        assertThat(reports.majorityAt(2, OTHERS.subList(0, 3), 900)).isEmpty();

        reports.followerReported(OTHERS.get(1), 2, 100);
        reports.followerReported(OTHERS.get(2), 2, 300);
        assertThat(reports.majorityAt(2, OTHERS, 900)).hasValue(300);
    }

    @Test
    void followerInALaterTerm_andALearner_confirmNoLeader() {
        reports.followerReported(OTHERS.get(0), 3, 800);
        reports.followerReported(OTHERS.get(3), 2, 800);

        assertThat(reports.majorityAt(2, OTHERS.subList(0, 2), 900)).isEmpty();
    }
}
