// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bench.driver.Window;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class CostTest {
    @Test
    void ratio_isForEachCall_andIgnoresADriftOfTheMachine() {
        List<List<Sample>> windows = List.of(
                List.of(sample(100, 100), sample(103, 100)),
                List.of(sample(200, 100), sample(103, 50)),
                List.of(sample(100, 100), sample(150, 100)));

        assertThat(CostCommand.describe(windows, 1)).contains("1.030 (1.030-1.500)");
    }

    @Test
    void ratioOfSizes_includesARareSlowWindow_andUnequalSharesOfTheMachine() {
        List<Sample> equal = List.of(sample(100, 100), sample(100, 100));
        List<Sample> compacting = List.of(sample(100, 100), sample(200, 40));

        assertThat(KeysCommand.describe(List.of(equal, compacting, equal)))
                .endsWith("/s, ratio 0.80; 100 and 60 for each second of processor time, ratio 0.60");
    }

    @Test
    void shadedLibrary_countsForItsOwnLayer() {
        assertThat(CallCosts.layer("io/holdfast/client/shaded/io/grpc/Context.attach"))
                .isEqualTo("gRPC and Netty");
        assertThat(CallCosts.layer("org/apache/ratis/thirdparty/com/google/protobuf/A.b"))
                .isEqualTo("Ratis");
    }

    @Test
    void missingCount_isNotZero() {
        assertThat(CallCosts.number("(\\d+),,b", "1,,a\n23,,b")).isEqualTo(23);
        assertThat(CallCosts.number("(\\d+),,b", "1,,a\n<not counted>,,b")).isNaN();
    }

    private static Sample sample(long ticks, long calls) {
        Histogram latencies = new Histogram(3);
        latencies.recordValueWithCount(1, calls);
        return new Sample(new Window(1, calls, calls, latencies), new Usage(List.of(ticks - 1, 1L), 0, 0, 0, 0, 0));
    }
}
