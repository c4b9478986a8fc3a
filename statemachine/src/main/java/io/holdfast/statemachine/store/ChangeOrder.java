// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import io.holdfast.statemachine.store.Store.Change;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Radix sort of changes by their keys, because RocksDB inserts ascending keys faster. The order changes no result.
 *
 * <p>A comparison of two changes would load up to six objects. So each step sorts numbers that consist of four bytes of
 * a key, and the index of its change.
 */
final class ChangeOrder {
    /** Bytes of a key that count. They bound the depth of the recursion. */
    static final int SORTED_BYTES = 257;

    private final Key[] keys;
    private final long[] order;

    private ChangeOrder(List<Change> changes) {
        keys = new Key[changes.size()];
        order = new long[keys.length];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = changes.get(i).key;
            order[i] = (long) keys[i].table() << Integer.SIZE | i;
        }
    }

    /** Returns a sorted copy. Keys that differ only in trailing zeros, or after the sorted bytes, keep their order. */
    static List<Change> sorted(List<Change> changes) {
        ChangeOrder sorter = new ChangeOrder(changes);
        sorter.sort(0, changes.size(), 1);
        List<Change> sorted = new ArrayList<>(changes.size());
        for (long each : sorter.order) {
            sorted.add(changes.get((int) each));
        }
        return sorted;
    }

    /** Sorts a range by its digits, and each run of equal ones by the bytes from that offset on. */
    private void sort(int from, int to, int offset) {
        Arrays.sort(order, from, to);
        int run = from;
        for (int i = from + 1; i <= to; i++) {
            if (i == to || (order[i] ^ order[run]) >>> Integer.SIZE != 0) {
                if (i - run > 1 && offset < SORTED_BYTES) {
                    readDigits(run, i, offset);
                    sort(run, i, offset + Integer.BYTES);
                }
                run = i;
            }
        }
    }

    private void readDigits(int from, int to, int offset) {
        for (int i = from; i < to; i++) {
            int index = (int) order[i];
            int signed = keys[index].intAt(offset) ^ Integer.MIN_VALUE;
            order[i] = (long) signed << Integer.SIZE | index;
        }
    }
}
