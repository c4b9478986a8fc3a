// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoopLagTest {
    private final ManualLoop loop = new ManualLoop();
    private long now = Long.MAX_VALUE - MILLISECONDS.toNanos(300); // the clock wraps after 300 ms
    private final LoopLag lag = new LoopLag(() -> now);

    private void pass(long millis) {
        now += MILLISECONDS.toNanos(millis);
    }

    private void probeFor(long millis) {
        lag.probe(loop);
        loop.turn();
        pass(millis);
        loop.turn();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "199, 0", "200, 400", "399, 400", "400, 800", "1599, 1600", "1600, 3200", "60000, 3200"})
    void estimate_hasFewSteps_andABound(long probeMillis, int expected) {
        probeFor(probeMillis);

        assertThat(lag.millis()).isEqualTo(expected);
    }

    @Test
    void probeInProgress_counts() {
        lag.probe(loop);
        pass(450);

        assertThat(lag.millis()).isEqualTo(800);
    }

    @Test
    void pauseBetweenProbes_doesNotCount() {
        probeFor(1);
        pass(5_000);

        assertThat(lag.millis()).isZero();
    }

    @Test
    void estimate_isHalvedEveryTwoSeconds_whileTurnsAreShort() {
        probeFor(1_600);
        List<Integer> eachSecond = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            eachSecond.add(lag.millis());
            probeFor(0);
            pass(1_000);
        }

        assertThat(eachSecond).containsExactly(3_200, 3_200, 1_600, 1_600, 800, 800, 400, 400, 0);
    }

    @Test
    void estimate_stays_whileTurnsAreLong() {
        for (int i = 0; i < 20; i++) {
            probeFor(500);
            assertThat(lag.millis()).isEqualTo(800);
        }
    }

    @Test
    void estimateOfAnEarlierTerm_isGone() {
        probeFor(1_600);
        pass(Long.SIZE * 2_000L); // a shift by this number of half-lives would change nothing

        assertThat(lag.millis()).isZero();
    }

    @Test
    void probes_doNotOverlap_andAre100MillisApart() {
        probeFor(99);
        lag.probe(loop);
        assertThat(loop.tasks).isEmpty();

        pass(1);
        lag.probe(loop);
        pass(100);
        lag.probe(loop);
        assertThat(loop.tasks).hasSize(1);
    }

    @Test
    void closedLoop_endsTheProbe() {
        loop.shutdown();
        lag.probe(loop);
        pass(1_000);

        assertThat(lag.millis()).isZero();
    }
}
