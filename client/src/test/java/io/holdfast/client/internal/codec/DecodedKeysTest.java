// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DecodedKeysTest {
    private static final int KEYS = 2_000;

    private long reads;

    /** Returns a list of one number with the hash code 0. The list counts how often it is read. */
    private List<Long> colliding(long i) {
        return new AbstractList<>() {
            @Override
            public Long get(int index) {
                reads++;
                return List.of(i << 32 | i).get(index);
            }

            @Override
            public int size() {
                return 1;
            }
        };
    }

    @Test
    void keys_withOneHashCode_areReadAFewTimesEach() {
        List<List<Long>> keys =
                LongStream.range(0, KEYS).mapToObj(this::colliding).toList();

        Map<List<Long>, List<Long>> map = DecodedKeys.map(keys, keys);
        Set<List<Long>> set = DecodedKeys.set(keys);

        assertThat(reads).isLessThan(10L * KEYS);
        assertThat(map.get(List.of(7L << 32 | 7))).isSameAs(keys.get(7));
        assertThat(new ArrayList<>(set)).isEqualTo(keys);
    }

    @Test
    void fingerprintMap_behavesAsALinkedHashMap() {
        Random random = new Random(1);
        Map<Object, Integer> expected = new LinkedHashMap<>();
        Map<Object, Integer> map = new FingerprintMap<>();
        for (int step = 0; step < 5_000; step++) {
            long n = random.nextInt(20);
            Object key = List.of(n, "k" + n, n / 2.0, (int) n, List.of(n, "x"), Set.of(n, -1L), Map.of(n, List.of(n)))
                    .get(random.nextInt(7));
            switch (random.nextInt(4)) {
                case 0 -> assertThat(map.remove(key)).isEqualTo(expected.remove(key));
                case 1 -> assertThat(map.containsKey(key)).isEqualTo(expected.containsKey(key));
                default -> assertThat(map.put(key, step)).isEqualTo(expected.put(key, step));
            }
        }
        assertThat(map).isEqualTo(expected).containsExactlyEntriesOf(expected);
    }
}
