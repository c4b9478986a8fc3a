// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.gateway.log.BatchesInFlight.Flight;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchesInFlightTest {
    private static final int MAX = 4;

    private long now;
    private final BatchesInFlight inFlight = new BatchesInFlight(MAX, new EntryPace(() -> now));

    @ParameterizedTest
    @CsvSource({"1, 5, 4", "1, 20, 4", "1, 35, 3", "1, 50, 2", "1, 500, 2", "100, 5, 4", "500, 5, 4", "100, 200, 2"})
    void fullEntries_areFewer_theMoreEachDelaysTheNext_butNotForASlowSync(int sync, int each, int expected) {
        singleCalls(sync, true);

        assertThat(burst(sync, each)).isEqualTo(expected);
    }

    @Test
    void fullEntries_areMoreAgain_afterASlowPeriod() {
        assertThat(burst(1, 500)).isEqualTo(2);

        assertThat(burst(1, 5)).isEqualTo(MAX);
    }

    @Test
    void quorumChecks_doNotHideASlowSync() {
        singleCalls(500, true);
        singleCalls(1, false);

        assertThat(burst(500, 5)).isEqualTo(MAX);
    }

    @Test
    void pastStall_isNotTakenForASlowSync() {
        singleCalls(5_000, true);
        singleCalls(1, true);

        assertThat(burst(1, 100)).isEqualTo(2);
    }

    @Test
    void slowNetwork_keepsAllEntries() {
        inFlight.adaptTo(nanos(100));

        assertThat(burst(100, 100)).isEqualTo(MAX);
    }

    private void singleCalls(int millis, boolean isEntry) {
        for (int i = 0; i < 20; i++) {
            Flight flight = inFlight.add(1, now);
            now += nanos(millis);
            inFlight.remove(flight, isEntry, now);
        }
    }

    /**
     * Sends full entries, which share the time of a sync, and then pass one stage in turn. Returns the most entries in
     * flight during the second half.
     */
    private int burst(int syncMillis, int eachMillis) {
        Queue<Flight> flights = new ArrayDeque<>();
        int most = 0;
        for (int i = 0; i < 100 || !flights.isEmpty(); i++) {
            while (i < 100 && inFlight.hasRoom(true)) {
                flights.add(inFlight.add(1, now));
            }
            most = i < 50 ? 0 : Math.max(most, flights.size());
            Flight oldest = flights.remove();
            now = Math.max(now, oldest.appendedAt() + nanos(syncMillis)) + nanos(eachMillis);
            inFlight.remove(oldest, true, now);
        }
        return most;
    }

    private static long nanos(int millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
