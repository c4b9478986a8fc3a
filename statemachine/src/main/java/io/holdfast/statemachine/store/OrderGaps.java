// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import io.holdfast.statemachine.store.StoreReader.RowIterator;
import io.holdfast.statemachine.store.Table.Buffering;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Wide ranges of sparse tables in which a scan found no row. Each removed row leaves a tombstone there until a
 * compaction, and RocksDB would visit all of them in each scan. Later scans skip these ranges, with the same results.
 */
final class OrderGaps {
    /** Least width of a gap, in orders. Each skip needs a new iterator, which costs more than a few tombstones. */
    private static final int MIN_ORDERS = 64;

    /** Number of gaps at which all are dropped. */
    private static final int MAX_GAPS = 4_096;

    /** The end (exclusive) of each gap, by its beginning. Gaps do not overlap. */
    private final NavigableMap<Key, Key> gaps = new TreeMap<>();

    /** Scans any table of the store. The store must not change until the iterator is closed. */
    RowIterator scan(StoreReader store, Table<?> table, Key from, Key to) {
        return table.buffering == Buffering.SPARSE
                ? new Skipping(store, from, to)
                : store.scan(from.bytes(), to.bytes());
    }

    /** Notes that the store gets a row. */
    void written(Store.Change change) {
        if (change.is(Buffering.SPARSE)) {
            endAt(change.key);
        }
    }

    private void endAt(Key key) {
        Map.Entry<Key, Key> gap = gaps.floorEntry(key);
        if (gap != null && key.compareTo(gap.getValue()) < 0) {
            gaps.remove(gap.getKey());
            if (isWide(gap.getKey(), key)) {
                gaps.put(gap.getKey(), key);
            }
        }
    }

    private void add(Key from, Key to) {
        if (isWide(from, to) && !to.equals(gaps.get(from))) {
            endAt(from);
            (gaps.size() < MAX_GAPS ? gaps.subMap(from, to) : gaps).clear();
            gaps.put(from, to);
        }
    }

    /** Returns whether a range is worth a gap. A key without an order is the end of the rows under one number. */
    private static boolean isWide(Key from, Key to) {
        return from.lengthAfter(2) >= 0 && (to.lengthAfter(2) < 0 || to.number(1) - from.number(1) >= MIN_ORDERS);
    }

    private final class Skipping implements RowIterator {
        private final StoreReader store;
        private final Key to;
        private Key unread;
        private Key current;
        private @Nullable RowIterator rows;

        Skipping(StoreReader store, Key from, Key to) {
            this.store = store;
            this.to = to;
            this.unread = from;
            this.current = from;
        }

        @Override
        public boolean next() {
            Key from = gaps.getOrDefault(unread, unread);
            if (from.compareTo(to) >= 0) {
                return false;
            }
            if (rows == null || !from.equals(unread)) {
                close();
                rows = store.scan(from.bytes(), to.bytes());
            }
            boolean isFound = rows.next();
            current = isFound ? Key.ofBytes(rows.key()) : to;
            add(unread, current);
            unread = current.next();
            return isFound;
        }

        @Override
        public byte[] key() {
            return current.bytes();
        }

        @Override
        public byte[] value() {
            return Objects.requireNonNull(rows).value();
        }

        @Override
        public void close() {
            if (rows != null) {
                rows.close();
                rows = null;
            }
        }
    }
}
