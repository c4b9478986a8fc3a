// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadLoopTest {
    private static final long MILLI = 1_000_000;

    private long now;
    private final LoadLoop.Time time = new LoadLoop.Time() {
        @Override
        public long now() {
            return now;
        }

        @Override
        public void await(long deadline) {
            now = Math.max(now, deadline);
        }
    };

    /** Runs one second in which the first call takes 500 ms, and each other one 1 ms. */
    private Window stall(long rate) throws Exception {
        LoadLoop loop = new LoadLoop(time, 1_000 * MILLI, rate);
        long calls = loop.run(() -> now += now == 0 ? 500 * MILLI : MILLI, false);
        return Window.decode(
                loop.window(LongStream.of(calls).summaryStatistics()).encode());
    }

    @Test
    void closedLoop_countsAStallOnce() throws Exception {
        Window window = stall(0);

        assertThat(window.rate()).isEqualTo(501);
        assertThat(window.millisAt(99)).isBetween(1.0, 1.01);
    }

    @Test
    void openLoop_countsAStallForEachDelayedCall() throws Exception {
        Window window = stall(100);

        assertThat(window.rate()).isEqualTo(100);
        assertThat(window.millisAt(90)).as("the 11th call: 500 + 10 - 101.8 ms").isBetween(408.0, 409.0);
    }

    @ParameterizedTest
    @CsvSource({"12, 4", "50, 10", "1000, 4", "1000, 1"})
    void scheduledCalls_beginEvenlyBetweenTheTicksOfTheKernel(int rate, int tickMillis) throws Exception {
        long tick = tickMillis * MILLI;
        int[] tenths = new int[10];

        new LoadLoop(time, 3_000 * 1_000 * MILLI / rate, rate)
                .run(() -> tenths[(int) (now % tick * 10 / tick)]++, false);

        assertThat(IntStream.of(tenths)).allSatisfy(calls -> assertThat(calls).isBetween(270, 330));
    }

    @Test
    void callsInTurn_shareTheRate_andHaveTheirOwnLatencies() throws Exception {
        List<Window> windows = new LoadLoop(time, 1_000 * MILLI, 10)
                .runInTurn(List.of(() -> now += 7 * MILLI, () -> now += 2 * MILLI));

        assertThat(windows).extracting(Window::rate).containsExactly(5.0, 5.0);
        assertThat(windows).extracting(each -> Math.round(each.millisAt(50))).containsExactly(7L, 2L);
    }

    @Test
    void lateParty_completesAllRoundsOfTheOthers() throws Exception {
        LoadLoop loop = new LoadLoop(time, 5 * MILLI, 0);

        assertThat(loop.run(() -> now += MILLI, true)).isEqualTo(5);
        assertThat(loop.run(() -> now += MILLI, true)).isEqualTo(5);
    }
}
