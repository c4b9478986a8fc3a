// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class KeptLogTest {
    /** Returns a log of segments with ten entries each, from entry 0 on. */
    private static KeptLog log(int segments, long bytes) {
        Map<Long, Long> sizes = new HashMap<>();
        for (long segment = 0; segment < segments; segment++) {
            sizes.put(10 * segment + 9, bytes);
        }
        return new KeptLog(sizes);
    }

    @Test
    void smallEntries_stayByTheirNumber() {
        assertThat(log(500, 100).purgeIndex(4_900, 5_000, 5_000)).isEqualTo(4_000);
        assertThat(log(500, 100).purgeIndex(4_900, 5_000, 7)).isEqualTo(4_000);
        assertThat(log(50, 100).purgeIndex(490, 500, 500)).isNegative();
    }

    @Test
    void largeEntries_stayByTheirBytes() {
        assertThat(log(10, KeptLog.BYTES / 2).purgeIndex(100, 100, 100)).isEqualTo(79);
    }

    @Test
    void entriesAfterTheSnapshot_stay() {
        assertThat(log(500, 100).purgeIndex(300, 5_000, 5_000)).isEqualTo(300);
        assertThat(log(10, 2 * KeptLog.NEEDED_BYTES).purgeIndex(35, 100, 100)).isEqualTo(29);
    }

    @Test
    void entriesThatAFollowerNeeds_stayUpToALargerLimit() {
        assertThat(log(10, KeptLog.BYTES / 2).purgeIndex(100, 100, 30)).isEqualTo(29);
        assertThat(log(10, KeptLog.NEEDED_BYTES / 4).purgeIndex(100, 100, 30)).isEqualTo(59);
    }
}
