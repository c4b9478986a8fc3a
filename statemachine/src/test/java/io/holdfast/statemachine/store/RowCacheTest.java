// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.statemachine.rows.NameRow;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RowCacheTest {
    private static final int ROW_BYTES = 10_000;
    private static final int SMALL_ROWS = 100;

    private final RowCache cache = new RowCache(10 * ROW_BYTES, StoreMemory.DEFAULT.cacheRows());

    @Test
    void rowsThatWereUsedLeast_makePlace() {
        for (int i = 0; i < 9; i++) {
            cache.put(key(i), row(i), ROW_BYTES, 0);
        }
        assertThat(cached(9)).hasSize(9);
        cache.get(key(0));
        cache.put(key(9), row(9), ROW_BYTES, 0);
        cache.put(key(10), row(10), ROW_BYTES, 0);
        assertThat(cached(11)).hasSizeLessThan(11).contains(0, 10).doesNotContain(1);
        assertThat(cache.get(key(0))).isEqualTo(row(0));
    }

    @Test
    void rowThatIsReplacedOrRemoved_isNotCountedAnyMore() {
        for (int i = 0; i < 1_000; i++) {
            cache.put(key(1), row(i), ROW_BYTES, 0);
            cache.put(key(2), row(i), ROW_BYTES, 0);
            cache.remove(key(2));
            cache.remove(key(3));
        }
        for (int i = 3; i < 10; i++) {
            cache.put(key(i), row(i), ROW_BYTES, 0);
        }
        assertThat(cache.get(key(1))).isEqualTo(row(999));
        assertThat(cache.get(key(2))).isNull();
        assertThat(cached(10)).hasSize(8);
    }

    @Test
    void rowsWithSimilarHashes_areFoundReplacedAndRemoved() {
        List<Integer> similar = IntStream.iterate(0, i -> i + 1)
                .filter(i -> key(i).hashCode() >>> 20 == 0)
                .limit(256)
                .boxed()
                .toList();
        RowCache full = new RowCache(1 << 20, similar.size());
        similar.forEach(i -> full.put(key(i), row(0), 1, 0));

        for (int i : similar) {
            full.put(key(i), row(i), 1, 0);
            assertThat(full.get(key(i))).isEqualTo(row(i));
            full.remove(key(i));
            assertThat(full.get(key(i))).isNull();
        }
    }

    @Test
    void rowLargerThanTheCache_isNotCached() {
        cache.put(key(1), row(1), ROW_BYTES, 0);
        cache.put(key(2), row(2), 11 * ROW_BYTES, 0);
        assertThat(cache.get(key(2))).isNull();
        cache.put(key(3), row(3), ROW_BYTES, 0);
        assertThat(cache.get(key(3))).isEqualTo(row(3));
    }

    @Test
    void rowsThatAreUsedOnce_evictFewOfTheirUser() {
        RowCache full = fullOfSmallRows();
        for (int i = SMALL_ROWS; i < 10 * SMALL_ROWS; i++) {
            full.load(key(i), row(i), 1, 0);
            assertThat(full.get(key(i))).isEqualTo(row(i));
            full.put(key(i), row(-i), 1, 0);
            assertThat(full.get(key(i))).isIn(null, row(-i));
        }
        assertThat(IntStream.range(0, SMALL_ROWS).filter(i -> full.get(key(i)) == null))
                .hasSizeLessThan(20);
    }

    @Test
    void rowsThatAreReadInACycle_allEnter() {
        RowCache full = new RowCache(Long.MAX_VALUE, 1_000);
        IntStream.range(0, 1_000).forEach(i -> full.load(key(-i - 1), row(i), 1, 0));
        int misses = 0;
        for (int round = 0; round < 1_000; round++) {
            misses = 0;
            for (int i = 0; i < 900; i++) {
                if (full.get(key(i)) == null) {
                    full.load(key(i), row(i), 1, 0);
                    misses++;
                }
            }
        }
        assertThat(misses).isZero();
    }

    @Test
    void rowThatIsLoadedAgain_evictsTheOldest() {
        RowCache full = fullOfSmallRows();
        full.load(key(-1), row(1), 1, 0);
        full.put(key(-1), row(2), 1, 0);
        full.load(key(-1), row(2), 1, 0);
        full.put(key(-1), row(3), 1, 0);
        assertThat(full.get(key(-1))).isEqualTo(row(3));
        assertThat(full.get(key(0))).isNull();
        assertThat(full.get(key(1))).isEqualTo(row(1));
    }

    @Test
    void rowOfASmallerUser_entersAtOnce() {
        RowCache full = fullOfSmallRows();
        full.put(key(-1), row(1), 1, 7);
        assertThat(full.get(key(-1))).isEqualTo(row(1));
        assertThat(full.get(key(0))).isNull();
    }

    @Test
    void anyUse_findsTheLatestRowOrNone() {
        Random random = new Random(1);
        RowCache small = new RowCache(2 * ROW_BYTES, 20);
        NameRow[] stored = new NameRow[200];
        for (int step = 0; step < 100_000; step++) {
            int i = random.nextInt(stored.length);
            long weight = random.nextInt(10) == 0 ? random.nextInt(ROW_BYTES) : 10;
            long user = random.nextInt(20) / 19;
            if (small.get(key(i)) != null) {
                assertThat(small.get(key(i))).isSameAs(stored[i]);
            } else if (stored[i] != null) {
                small.load(key(i), stored[i], weight, user);
            }
            if (step % 3 == 0) {
                stored[i] = row(step);
                small.put(key(i), stored[i], weight, user);
            } else if (step % 7 == 0) {
                stored[i] = null;
                small.remove(key(i));
            }
        }
    }

    private static RowCache fullOfSmallRows() {
        RowCache full = new RowCache(Long.MAX_VALUE, SMALL_ROWS);
        IntStream.range(0, SMALL_ROWS).forEach(i -> full.load(key(i), row(i), 1, 0));
        return full;
    }

    @Test
    void fullCache_evictsRowsOfItsLargestUser() {
        for (int i = 0; i < 100; i++) {
            cache.put(key(i), row(i), ROW_BYTES, i < 3 ? 1 : 2);
        }
        assertThat(cached(100)).containsExactly(0, 1, 2, 94, 95, 96, 97, 98, 99);

        cache.put(key(0), row(0), ROW_BYTES, 2);
        cache.put(key(3), row(3), ROW_BYTES, 3);
        assertThat(cached(100)).containsExactly(0, 1, 2, 3, 95, 96, 97, 98, 99);
    }

    private List<Integer> cached(int keys) {
        return IntStream.range(0, keys)
                .filter(i -> cache.get(key(i)) != null)
                .boxed()
                .toList();
    }

    private static Key key(int i) {
        return Tables.NAMES.key("n" + i);
    }

    private static NameRow row(int i) {
        return NameRow.newBuilder().setObject(i).build();
    }

    @Test
    void onlyRowOfATable_isFoundAndRemoved() {
        RowCache sparse = new RowCache(1 << 20, 10);
        Key only = Key.of((byte) 2, 1);
        var stored = Tables.SESSIONS.parse(new byte[0]);
        sparse.put(only, stored, 1, 0);
        assertThat(sparse.get(only)).isSameAs(stored);
        sparse.remove(only);
        assertThat(sparse.get(only)).isNull();
    }
}
