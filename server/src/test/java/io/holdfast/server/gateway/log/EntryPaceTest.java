// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests that the budget of entries follows the time that a unit of work takes. */
class EntryPaceTest {
    private long now;
    private final EntryPace pace = new EntryPace(() -> now);

    @Test
    void beforeTheFirstEntry_theBudgetIsThatOfAnIdleMachine() {
        assertThat(pace.units()).isEqualTo(20_000);
    }

    @Test
    void slowEntries_makeTheBudgetSmaller_untilAnEntryTakes20Milliseconds() {
        entry(20_000, Duration.ofMillis(200));
        assertThat(pace.units()).as("after one entry").isBetween(3_300, 4_000);

        for (int i = 0; i < 100; i++) {
            entry(pace.units(), Duration.ofNanos(pace.units() * 5_000L));
        }

        assertThat(pace.units()).isBetween(3_990, 4_010);
    }

    @Test
    void fastEntries_makeItLargerAgain_littleByLittle() {
        entry(20_000, Duration.ofMillis(100));
        int slow = pace.units();

        entry(slow, Duration.ofNanos(slow * 1_000L));
        assertThat(pace.units()).isBetween(slow + 1, slow * 5 / 4);

        for (int i = 0; i < 100; i++) {
            entry(pace.units(), Duration.ofNanos(pace.units() * 1_000L));
        }
        assertThat(pace.units()).isGreaterThan(19_500);
    }

    @Test
    void verySlowEntries_leaveALeastBudget() {
        for (int i = 0; i < 20; i++) {
            entry(2_000, Duration.ofSeconds(10));
        }

        assertThat(pace.units()).isEqualTo(EntryPace.LEAST_UNITS);
    }

    @Test
    void leastBudget_growsAgain_whileALongCommandUsesOnlyItsShare() {
        entry(20_000, Duration.ofSeconds(1));
        assertThat(pace.units()).isEqualTo(EntryPace.LEAST_UNITS);

        for (int i = 0; i < 100; i++) {
            long work = pace.units() * 3L / 10;
            entry(work, Duration.ofNanos(work * 500));
        }

        assertThat(pace.units()).isEqualTo(EntryPace.MOST_UNITS);
    }

    @Test
    void entriesWithLittleWork_showNothing() {
        entry(499, Duration.ofSeconds(1));

        assertThat(pace.units()).isEqualTo(20_000);
    }

    @Test
    void timeInWhichQueriesAreAnswered_doesNotCount() {
        pace.begin();
        now += Duration.ofMillis(12).toNanos();
        pace.pause();
        now += Duration.ofSeconds(5).toNanos();
        pace.resume();
        now += Duration.ofMillis(8).toNanos();
        pace.end(20_000);

        assertThat(pace.units()).isEqualTo(20_000);
    }

    private void entry(long work, Duration time) {
        pace.begin();
        now += time.toNanos();
        pace.end(work);
    }
}
