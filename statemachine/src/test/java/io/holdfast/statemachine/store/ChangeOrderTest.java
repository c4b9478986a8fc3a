// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.statemachine.store.Store.Change;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChangeOrderTest {
    @Test
    void sorted_keysWithCommonPrefixes_isAStableSortOfTheirFirstBytes() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            int longest = seed % 3 == 0 ? 2 * ChangeOrder.SORTED_BYTES : 30;
            List<Change> changes = new ArrayList<>();
            for (int i = 0; i < seed; i++) {
                byte[] similar =
                        i == 0 ? new byte[0] : changes.get(random.nextInt(i)).key();
                byte[] key = Arrays.copyOf(similar, 1 + random.nextInt(longest));
                key[random.nextInt(key.length)] = (byte) random.nextInt();
                changes.add(new Change(key, null));
            }
            List<Change> sorted = ChangeOrder.sorted(changes);

            changes.sort(Comparator.comparing(
                    change -> Arrays.copyOf(change.key(), ChangeOrder.SORTED_BYTES), Arrays::compareUnsigned));
            assertThat(sorted).as("seed %d", seed).isEqualTo(changes);
        }
    }
}
