// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StalenessTrackerTest {
    private long now = Long.MAX_VALUE; // it overflows, as System.nanoTime can
    private final StalenessTracker staleness = new StalenessTracker(() -> now);

    private void passMillis(long millis) {
        now += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private void receive(long silentMillis, long committed, long applied) {
        long at = now - TimeUnit.MILLISECONDS.toNanos(silentMillis);
        staleness.update(new StalenessTracker.LeaderReport(1, at, committed, at), applied);
    }

    private void receiveUnconfirmed(long term, long unconfirmedMillis, long committed, long applied) {
        long confirmedAt = now - TimeUnit.MILLISECONDS.toNanos(unconfirmedMillis);
        staleness.update(new StalenessTracker.LeaderReport(term, now, committed, confirmedAt), applied);
    }

    private void requireAgeMillis(long millis) {
        assertThat(staleness.stalenessNanos()).hasValue(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Test
    void nodeThatHasNotCaughtUpSinceItsStart_hasNoAge() {
        assertThat(staleness.stalenessNanos()).isEmpty();
        staleness.update(null, 50);
        receive(0, 100, 50);
        assertThat(staleness.stalenessNanos()).isEmpty();
    }

    @Test
    void stateWithTheReportedIndex_isAsStaleAsTheReport() {
        receive(30, 100, 100);
        requireAgeMillis(30);
        passMillis(5);
        requireAgeMillis(35);
    }

    @Test
    void nodeThatHearsNothingMore_growsOld() {
        receive(0, 100, 100);
        passMillis(700);
        staleness.update(null, 100);
        requireAgeMillis(700);
    }

    @Test
    void nodeThatIsAlwaysALittleBehind_isALittleOld() {
        for (long tick = 1; tick <= 100; tick++) {
            passMillis(10);
            receive(0, 1_000 * tick, 1_000 * tick - 1);
        }
        requireAgeMillis(10); // the index of the previous report is applied
    }

    @Test
    void nodeThatAppliesAnOldLog_growsOldUntilItHasCaughtUp() {
        receive(0, 100, 100);
        for (long tick = 1; tick <= 50; tick++) {
            passMillis(10);
            receive(0, 100_000 + tick, 100 + 1_000 * tick);
        }
        requireAgeMillis(500);
        passMillis(10);
        receive(0, 100_051, 100_001);
        requireAgeMillis(500); // since the first report that contained entry 100,001
    }

    @Test
    void followerOfALeaderThatNoMajorityConfirms_growsOld() {
        for (long millis = 100; millis <= 1_000; millis += 100) {
            passMillis(100);
            receiveUnconfirmed(1, millis, 100, 100);
            requireAgeMillis(millis);
        }
    }

    @Test
    void delaysOfApplyingAndOfConfirming_doNotAddUp() {
        for (long tick = 1; tick <= 10; tick++) {
            passMillis(300);
            receiveUnconfirmed(1, 200, tick, tick - 1);
        }
        requireAgeMillis(300);
    }

    @Test
    void confirmationOfALaterLeader_doesNotCountForTheReportOfADeposedOne() {
        receiveUnconfirmed(1, 900, 100, 100);
        receiveUnconfirmed(2, 0, 200, 101);
        requireAgeMillis(900);
    }

    @Test
    void olderReport_doesNotRaiseTheStaleness() {
        receive(0, 100, 100);
        receive(40, 90, 100);
        requireAgeMillis(0);
    }
}
