// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.fixture.SimulatedDisk;
import io.holdfast.server.metrics.DiskWaits.Part;
import io.holdfast.server.metrics.WaitTracker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionsTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final Elections elections = new Elections(SimulatedDisk.ELECTION_MAX, disk.stalls, disk::nanos);

    private long extraMillis() {
        return NANOSECONDS.toMillis(elections.extraNanos());
    }

    @Test
    void failedElections_doubleTheTimeUpToALimit_untilThereIsALeader() {
        disk.synced(1, 1);
        elections.observe(1, true);
        List<Long> extra = new ArrayList<>();
        for (long term = 2; term <= 9; term++) {
            elections.observe(term, false);
            elections.observe(term, false);
            extra.add(extraMillis());
        }
        assertThat(extra).containsExactly(5L, 5L, 1_000L, 2_000L, 4_000L, 8_000L, 16_000L, 16_000L);

        elections.observe(9, true);
        assertThat(extraMillis()).isEqualTo(5);
    }

    @Test
    void firstElectionAfterAStart_hasTimeForAllItsSyncs() {
        disk.synced(700);
        elections.observe(40, false);

        assertThat(elections.isUnderWay()).isFalse();
        assertThat(extraMillis()).isEqualTo(3_500);
    }

    @Test
    void electionOnSlowDisks_isNotInterrupted_beforeItsTimeHasPassed() {
        disk.synced(400, 400);
        elections.observe(1, true);
        elections.observe(1, false);
        assertThat(elections.isUnderWay())
                .as("the leader of this term has failed")
                .isFalse();

        elections.observe(2, false);
        disk.pass(1_999);
        assertThat(elections.isUnderWay()).isTrue();
        disk.pass(1);
        assertThat(elections.isUnderWay()).isFalse();
    }

    @Test
    void pastHangOrAbsence_delaysNoElection() {
        disk.synced(1, 30_000);
        elections.observe(1, true);
        elections.observe(50, false);

        assertThat(extraMillis()).isEqualTo(5);
    }

    @Test
    void stalledNode_isNotEligible_untilItsDiskReturns() {
        WaitTracker.Wait wait = disk.hang(Part.STORE, 60_000);
        elections.observe(1, true);
        assertThat(elections.isEligible()).isFalse();

        wait.end();
        assertThat(elections.isEligible()).isTrue();
    }

    @Test
    void stalledNode_isEligible_ifNoOtherNodeWasElectedForLong() {
        elections.observe(1, true);
        disk.hang(Part.STORE, NANOSECONDS.toMillis(Elections.LAST_RESORT_NANOS));
        assertThat(elections.isEligible()).isFalse();

        disk.pass(1);
        assertThat(elections.isEligible()).isTrue();
    }

    @Test
    void resignation_endsOnlyItsTerm() {
        assertThat(elections.hasResigned(3)).isFalse();
        elections.resign(3);

        assertThat(elections.hasResigned(3)).isTrue();
        assertThat(elections.hasResigned(4)).isFalse();
    }
}
