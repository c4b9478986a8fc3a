// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Cache of decoded rows. The number of rows and the sum of their weights are limited. A row counts for the user that
 * has loaded or written it last. In a full cache, the user with the largest share loses its least recently used row.
 * The cache never changes a result.
 *
 * <p>The largest user of a full cache mostly adds a small row by loading it twice. Otherwise each use of a large state
 * would evict a row, and the collector would copy the new one for nothing.
 */
final class RowCache {
    /** Bytes that a row takes in addition to its weight: key, entry and message object. */
    private static final int OVERHEAD_BYTES = 200;
    /** A row is not cached if it is heavier than the limit divided by this number: it would evict too many others. */
    private static final int MAX_SHARE = 3;

    private static final int SMALL_ROW_BYTES = 1 << 10;
    /** Rows whose hashes displace each other in {@link #seen} would otherwise never enter. */
    private static final int MISSES_PER_ADMISSION = 64;

    private static final int FILTER_BYTES_PER_ROW = 8;
    /** Greatest number in the {@link #filter}. It never falls again, because further rows were not counted. */
    private static final byte SATURATED = Byte.MAX_VALUE;

    /** Latest rows that were loaded and not admitted, by their hashes. A command often reads a row twice. */
    private final @Nullable Visitor[] visitors = new Visitor[64];
    /** Hashes of the keys of earlier visitors. */
    private final int[] seen;
    /** Latest rows that were too heavy for the cache, such as a waiter with a large value and its neighbor. */
    private final @Nullable Visitor[] heavy = new Visitor[2];

    /** Number of rows of each table. Outcomes are rarely here, and a search of the map misses the processor's cache. */
    private final int[] counts = new int[256];

    /** Number of rows for each range of hashes, so that most searches for other rows skip the map. */
    private final byte[] filter;

    private final Map<Key, Entry> rows = new LinkedHashMap<>();
    private final Map<Long, Share> shares = new TreeMap<>();
    private final NavigableSet<Share> bySize =
            new TreeSet<>(Comparator.comparingDouble(this::fraction).thenComparingLong(share -> share.user));
    private final long maxWeight;
    private final int maxRows;
    private long weight;
    private long misses;

    /** Keeps the compiler from removing the reads of {@link #missing}. */
    @SuppressWarnings("UnusedVariable")
    private int touched;

    private record Visitor(Key key, MessageLite row) {}

    /** Node of a ring. A map for each user would keep its greatest capacity, and need a second search for each read. */
    private static class Link {
        Link older = this;
        Link newer = this;

        void unlink() {
            older.newer = newer;
            newer.older = older;
        }

        void moveBefore(Link end) {
            unlink();
            older = end.older;
            newer = end;
            older.newer = this;
            end.older = this;
        }
    }

    /** Beginning and end of the ring with the rows of one user. */
    private static final class Share extends Link {
        final long user;
        long weight;
        int rows;

        Share(long user) {
            this.user = user;
        }
    }

    private static final class Entry extends Link {
        final Key key;
        final MessageLite row;
        final long weight;
        final Share share;

        Entry(Key key, MessageLite row, long weight, Share share) {
            this.key = key;
            this.row = row;
            this.weight = weight;
            this.share = share;
        }
    }

    RowCache(long maxWeight, int maxRows) {
        this.maxRows = maxRows;
        this.maxWeight = maxWeight;
        this.seen = new int[maxRows + 1];
        this.filter = new byte[FILTER_BYTES_PER_ROW * maxRows + 1];
    }

    @Nullable
    MessageLite get(Key key) {
        Entry entry = mayHave(key) ? rows.get(key) : null;
        if (entry == null) {
            Visitor visitor = visitor(key);
            return visitor == null ? heavyRow(key) : visitor.row;
        }
        entry.moveBefore(entry.share);
        return entry.row;
    }

    /** Returns a new list with the keys that {@link #get} does not find. */
    List<Key> missing(List<Key> keys) {
        int sum = 0;
        for (Key key : keys) { // in a loop of their own, the waits for the memory overlap
            sum += filter[slot(key, filter.length)] + seen[slot(key, seen.length)];
        }
        touched = sum;
        List<Key> missing = new ArrayList<>(keys.size());
        for (Key key : keys) {
            if (get(key) == null) {
                missing.add(key);
            }
        }
        return missing;
    }

    /**
     * Offers a row that {@link #get} has not found, and that was read from the store.
     *
     * @param rowWeight approximate number of bytes that the row and its key take on the heap
     */
    void load(Key key, MessageLite row, long rowWeight, long user) {
        int slot = slot(key, seen.length);
        if (isTooHeavy(rowWeight)) {
            heavy[1] = heavy[0];
            heavy[0] = new Visitor(key, row);
        } else if (isAdmittedAtOnce(rowWeight, user)
                || seen[slot] == key.hashCode()
                || ++misses % MISSES_PER_ADMISSION == 0) {
            add(key, row, rowWeight, user);
        } else {
            seen[slot] = key.hashCode();
            visitors[slot(key, visitors.length)] = new Visitor(key, row);
        }
    }

    /** Offers a row that was written. It replaces the cached one. */
    void put(Key key, MessageLite row, long rowWeight, long user) {
        removeVisitor(key);
        if (isAdmittedAtOnce(rowWeight, user) || (mayHave(key) && rows.containsKey(key))) {
            add(key, row, rowWeight, user);
        }
    }

    private boolean isAdmittedAtOnce(long rowWeight, long user) {
        boolean hasRoom = rows.size() < maxRows && weight + OVERHEAD_BYTES + rowWeight <= maxWeight;
        return hasRoom || rowWeight > SMALL_ROW_BYTES || rows.isEmpty() || bySize.last().user != user;
    }

    private void add(Key key, MessageLite row, long rowWeight, long user) {
        if (isTooHeavy(rowWeight)) {
            remove(key);
            return;
        }
        Entry entry = new Entry(key, row, OVERHEAD_BYTES + rowWeight, shares.computeIfAbsent(user, Share::new));
        entry.moveBefore(entry.share);
        Entry before = rows.put(key, entry);
        if (before != null && before.share.user == user && before.weight == entry.weight) {
            before.unlink(); // most writes change no size
            return;
        }
        count(entry, +1);
        forget(before);
        while (weight > maxWeight || rows.size() > maxRows) {
            remove(((Entry) bySize.last().newer).key);
        }
    }

    void remove(Key key) {
        removeVisitor(key);
        if (mayHave(key)) {
            forget(rows.remove(key));
        }
    }

    private boolean mayHave(Key key) {
        return counts[key.table()] > 0 && filter[slot(key, filter.length)] > 0;
    }

    private boolean isTooHeavy(long rowWeight) {
        return rowWeight > maxWeight / MAX_SHARE;
    }

    private @Nullable MessageLite heavyRow(Key key) {
        for (Visitor each : heavy) {
            if (each != null && each.key.equals(key)) {
                return each.row;
            }
        }
        return null;
    }

    private @Nullable Visitor visitor(Key key) {
        Visitor visitor = visitors[slot(key, visitors.length)];
        return visitor != null && visitor.key.equals(key) ? visitor : null;
    }

    private void removeVisitor(Key key) {
        Arrays.fill(heavy, null); // each log entry changes a row, so they do not outlive theirs
        if (visitor(key) != null) {
            visitors[slot(key, visitors.length)] = null;
        }
    }

    private static int slot(Key key, int slots) {
        return (int) ((Integer.toUnsignedLong(key.hashCode()) * slots) >>> Integer.SIZE);
    }

    private void forget(@Nullable Entry entry) {
        if (entry != null) {
            entry.unlink();
            count(entry, -1);
        }
    }

    private void count(Entry entry, int sign) {
        Share share = entry.share;
        bySize.remove(share);
        share.rows += sign;
        counts[entry.key.table()] += sign;
        int slot = slot(entry.key, filter.length);
        filter[slot] = filter[slot] == SATURATED ? SATURATED : (byte) (filter[slot] + sign);
        share.weight += sign * entry.weight;
        weight += sign * entry.weight;
        if (share.rows == 0) {
            shares.remove(share.user);
        } else {
            bySize.add(share);
        }
    }

    /** Returns the greater of the fractions that a share has of the two limits. */
    private double fraction(Share share) {
        return Math.max((double) share.weight / maxWeight, (double) share.rows / maxRows);
    }
}
