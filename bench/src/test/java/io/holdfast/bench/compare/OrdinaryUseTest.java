// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.bench.driver.Window;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class OrdinaryUseTest {
    private static CompareCommand parse(String line) {
        return CommandLine.populateCommand(new CompareCommand(), line.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "--quick --profile, false, false",
        "--peers etcd, false, true",
        "--loads keys --time 8 --loads cli, true, false"
    })
    void option_selectsItsPart(String line, boolean ordinary, boolean warm) {
        assertThat(parse(line).selectsOrdinary()).isEqualTo(ordinary);
        assertThat(parse(line).selectsWarm()).isEqualTo(warm);
    }

    @ParameterizedTest
    @CsvSource({"--systems redis, [redis]", "--time 0, 1 to 1800 s", "--loads keys --peers etcd, --systems"})
    void wrongOptions_areRefused(String line, String message) {
        assertThatThrownBy(parse(line)::call)
                .isInstanceOf(CommandLine.ParameterException.class)
                .hasMessageContaining(message);
    }

    @Test
    void ratio_usesTheBetterPeer_andBeforeIsNoPeer() {
        Figures figures = new Figures(List.of(Product.HOLDFAST, Product.BEFORE, Product.ZOOKEEPER, Product.ETCD));
        figures.addCost("time", Product.HOLDFAST, 2, "ms");
        figures.addCost("time", Product.BEFORE, 1, "ms");
        figures.addCost("time", Product.ZOOKEEPER, 4, "ms");
        figures.addCost("time", Product.ETCD, 8, "ms");
        figures.addRate("rate", Product.HOLDFAST, List.of(window(1, 90), window(3, 30)));
        figures.addRate("rate", Product.ZOOKEEPER, List.of(window(1, 5)));
        figures.addRate("rate", Product.ETCD, List.of(window(1, 10)));

        assertThat(figures.rows())
                .extracting(row -> String.join("|", row))
                .containsExactly(
                        "measure|holdfast|before|zookeeper|etcd|ratio to the better peer|ratio to before",
                        "time|2.00 ms|1.00 ms|4.00 ms|8.00 ms|2.00|0.50",
                        "rate|30 /s||5 /s|10 /s|3.00|");
    }

    private static Window window(long seconds, long calls) {
        Histogram latencies = new Histogram(3);
        latencies.recordValueWithCount(1, calls);
        return new Window(seconds * 1_000_000_000, calls, calls, latencies);
    }
}
