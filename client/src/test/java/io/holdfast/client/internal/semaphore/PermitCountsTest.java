// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.semaphore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the counts of the client with the rule of the cluster. */
class PermitCountsTest {
    @Test
    void counts_areThoseOfTheCluster_inAnyOrderOfTheOutcomes() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            PermitCounts<Integer> counts = new PermitCounts<>();
            long[] expected = new long[2];
            List<Runnable> outcomes = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                long revision = i;
                int holder = random.nextInt(2);
                long permits = random.nextInt(7) - 3L;
                expected[holder] = Math.max(0, expected[holder] + permits);
                outcomes.add(() -> counts.apply(revision, 1, holder, permits));
            }
            Collections.shuffle(outcomes, random);
            outcomes.forEach(Runnable::run);
            assertThat(expected)
                    .as("seed %d", seed)
                    .containsExactly(
                            counts.of(1).getOrDefault(0, 0L), counts.of(1).getOrDefault(1, 0L));
        }
    }
}
