// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shard of {@link EncodedRows}. Not thread-safe.
 *
 * <p>The rows form a ring, so a new one replaces the oldest. Each has the lengths of its key and its value, and then
 * their bytes. The index has buckets of one cache line. A slot has the position of a row, and bits of the key's hash.
 *
 * <p>The ring consists of pages, which are allocated for their first row. So each method that adds a row may throw
 * {@link OutOfMemoryError}.
 */
final class RowRing {
    private static final int MAX_ROW_BYTES = 1 << 10;
    private static final int MAX_PAGE_BYTES = 64 << 10;
    private static final int HEADER_BYTES = 2 * Short.BYTES;
    private static final int LINE_BYTES = 64;
    private static final int BUCKET_BYTES = LINE_BYTES;
    private static final int BYTES_PER_BUCKET = 6 * BUCKET_BYTES;
    static final int TAG_BITS = 8;
    private static final int TAG = (1 << TAG_BITS) - 1;

    private final int buckets;
    private final int pageBytes;
    private final int ringBytes;
    private final byte[] storedKey = new byte[MAX_ROW_BYTES];
    private final ByteBuffer index;
    private final List<ByteBuffer> pages = new ArrayList<>();

    /** Position of the next row. It only grows, and is so high at first that an empty slot counts as overwritten. */
    private long end;

    /** Creates a ring of at most that many bytes; at least 2 KiB. It allocates a sixth of them at once. */
    RowRing(int bytes) {
        buckets = (bytes - BUCKET_BYTES) / BYTES_PER_BUCKET;
        int spare = buckets * (BYTES_PER_BUCKET - BUCKET_BYTES);
        pageBytes = Math.min(spare, MAX_PAGE_BYTES);
        ringBytes = spare / pageBytes * pageBytes;
        index = ByteBuffer.allocateDirect((buckets + 1) * BUCKET_BYTES)
                .alignedSlice(BUCKET_BYTES)
                .order(ByteOrder.nativeOrder());
        clear();
    }

    void clear() {
        end += 2L * ringBytes;
    }

    /** Returns the bytes of a row; null if the cache does not have it. */
    byte @Nullable [] get(Key key) {
        int slot = find(key);
        if (slot < 0) {
            return null;
        }
        ByteBuffer page = page(position(slot));
        int at = offset(position(slot));
        byte[] value = new byte[page.getShort(at + Short.BYTES)];
        page.get(at + HEADER_BYTES + key.length(), value);
        return value;
    }

    /** Adds a row of the store that the cache does not have. */
    void add(Key key, byte[] value) {
        int bytes = room(key, value.length);
        if (bytes > MAX_ROW_BYTES) {
            return;
        }
        int left = pageBytes - offset(end);
        end += left < bytes ? left : 0;
        ByteBuffer page = page(end);
        int at = offset(end);
        page.putShort(at, (short) key.length()).put(at + HEADER_BYTES, key.bytes());
        setValue(page, at, key, value);
        int first = bucket(key.hashCode());
        int oldest = first;
        for (int slot = first; slot < first + BUCKET_BYTES; slot += Long.BYTES) {
            oldest = position(slot) < position(oldest) ? slot : oldest;
        }
        index.putLong(oldest, (end << TAG_BITS) | (key.hashCode() & TAG));
        end += bytes;
    }

    /** Applies a change of the store, and returns whether the cache had its row. Otherwise nothing changes. */
    boolean update(Store.Change change) {
        int slot = find(change.key);
        if (slot < 0) {
            return false;
        }
        ByteBuffer page = page(position(slot));
        int at = offset(position(slot));
        byte[] value = change.value();
        if (value != null && room(change.key, value.length) <= room(change.key, page.getShort(at + Short.BYTES))) {
            setValue(page, at, change.key, value);
            return true;
        }
        index.putLong(slot, 0);
        if (value != null) {
            add(change.key, value);
        }
        return true;
    }

    /**
     * Loads rows into the processor's cache, and returns an arbitrary number. A search waits three times for the
     * memory: for the bucket, the page's object and the row. The waits for many keys overlap only if each has a loop
     * of its own, with very few instructions.
     */
    static int prefetch(RowRing[] rings, int[] hashes, int size) {
        int[] at = new int[size];
        for (int i = 0; i < size; i++) {
            at[i] = rings[i].bucket(hashes[i]);
        }
        int sum = 0;
        for (int i = 0; i < size; i++) {
            sum += rings[i].index.get(at[i]);
        }
        int[] numbers = new int[size];
        int found = 0;
        for (int i = 0; i < size; i++) {
            RowRing ring = rings[i];
            long position = ring.guess(at[i], hashes[i]);
            if (position >= 0) {
                rings[found] = ring;
                numbers[found] = ring.pageNumber(position);
                at[found++] = Math.min(ring.offset(position), ring.pageBytes - 1 - 2 * LINE_BYTES);
            }
        }
        ByteBuffer[] pages = new ByteBuffer[found];
        for (int i = 0; i < found; i++) {
            pages[i] = rings[i].pages.get(numbers[i]);
        }
        for (int line = 0; line < 3; line++) {
            sum += touch(pages, at, line * LINE_BYTES);
        }
        return sum;
    }

    private static int touch(ByteBuffer[] pages, int[] at, int further) {
        int sum = 0;
        for (int i = 0; i < pages.length; i++) {
            sum += pages[i].get(at[i] + further);
        }
        return sum;
    }

    /** Returns the position that the row with a hash probably has; -1 if there is none. */
    private long guess(int bucket, int hash) {
        for (int slot = bucket; slot < bucket + BUCKET_BYTES; slot += Long.BYTES) {
            if (mayHave(slot, hash)) {
                return position(slot);
            }
        }
        return -1;
    }

    /** Returns the bytes of a row in the ring. The padding lets most rows stay in place when a number in them grows. */
    private static int room(Key key, int valueBytes) {
        return (HEADER_BYTES + key.length() + valueBytes + Long.BYTES - 1) & -Long.BYTES;
    }

    private static void setValue(ByteBuffer page, int at, Key key, byte[] value) {
        page.putShort(at + Short.BYTES, (short) value.length).put(at + HEADER_BYTES + key.length(), value);
    }

    /** Returns the slot of a row; -1 if there is none. */
    private int find(Key key) {
        int first = bucket(key.hashCode());
        for (int slot = first; slot < first + BUCKET_BYTES; slot += Long.BYTES) {
            if (mayHave(slot, key.hashCode()) && hasKey(page(position(slot)), offset(position(slot)), key.bytes())) {
                return slot;
            }
        }
        return -1;
    }

    private boolean mayHave(int slot, int hash) {
        return ((index.getLong(slot) ^ hash) & TAG) == 0 && end - position(slot) <= ringBytes;
    }

    private boolean hasKey(ByteBuffer page, int at, byte[] key) {
        int length = page.getShort(at);
        page.get(at + HEADER_BYTES, storedKey, 0, length);
        return Arrays.equals(storedKey, 0, length, key, 0, key.length);
    }

    private int bucket(int hash) {
        return BUCKET_BYTES * (int) ((Integer.toUnsignedLong(hash) * buckets) >>> Integer.SIZE);
    }

    private long position(int slot) {
        return index.getLong(slot) >>> TAG_BITS;
    }

    /** Returns the page of a position. The positions of new rows skip no page. */
    private ByteBuffer page(long position) {
        int number = pageNumber(position);
        if (number == pages.size()) {
            pages.add(ByteBuffer.allocateDirect(pageBytes).order(ByteOrder.nativeOrder()));
        }
        return pages.get(number);
    }

    private int pageNumber(long position) {
        return (int) (position % ringBytes) / pageBytes;
    }

    private int offset(long position) {
        return (int) (position % pageBytes);
    }
}
