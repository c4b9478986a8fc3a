// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ComparisonTest {
    private static Comparison of(boolean isTime, double others, boolean isWarm, Double... theirs) {
        return new Comparison(Product.ETCD, "put", isTime, List.of(2.0, 20.0), List.of(theirs), others, isWarm);
    }

    @Test
    void ratios_areThoseOfPairs_andAboveOneIfHoldfastIsFaster() {
        assertThat(of(false, 0, true, 1.0, 5.0).cells()).contains("3.00 (2.00-4.00)", "faster");
        assertThat(of(true, 0, true, 1.0, 5.0).cells()).contains("0.38 (0.25-0.50)", "slower");
        assertThat(of(true, 0, true, 1.0, 25.0).verdict()).isEqualTo("no clear difference");
    }

    @Test
    void busyOrColdRun_hasNoVerdict() {
        assertThat(of(false, 0.11, true, 1.0, 5.0).verdict()).isEqualTo("none: busy machine");
        assertThat(of(false, 0, false, 1.0, 5.0).verdict()).isEqualTo("none: not warm");
    }

    @Test
    void warmUp_needsItsTime_andThreeRatesThatAgree() {
        assertThat(WarmUp.isWarm(48, List.of(10.0, 100.0, 104.0, 102.0))).isTrue();
        assertThat(WarmUp.isWarm(42, List.of(100.0, 100.0, 100.0))).isFalse();
        assertThat(WarmUp.isWarm(48, List.of(100.0, 103.0, 106.0))).isFalse();
    }
}
