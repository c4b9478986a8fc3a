// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Shard of {@link EncodedRows}. Not thread-safe.
 *
 * <p>The rows form a ring, so a new one replaces the oldest. Each has the lengths of its key and its value, and then
 * their bytes. The index has buckets of one cache line. A slot has the position of a row, and bits of the key's hash.
 */
final class RowRing {
    private static final int MAX_ROW_BYTES = 1 << 10;
    private static final int HEADER_BYTES = 2 * Short.BYTES;
    private static final int BUCKET_BYTES = 64;
    private static final int BYTES_PER_BUCKET = 6 * BUCKET_BYTES;
    static final int TAG_BITS = 8;
    private static final int TAG = (1 << TAG_BITS) - 1;

    private final int buckets;
    private final int ringBytes;
    private final byte[] storedKey = new byte[MAX_ROW_BYTES];

    /** The index, and then the ring. */
    private final ByteBuffer memory;

    /** Position of the next row. It only grows, and is so high at first that an empty slot counts as overwritten. */
    private long end;

    /** Allocates that many bytes; at least 2 KiB. */
    RowRing(int bytes) {
        memory = ByteBuffer.allocateDirect(bytes).alignedSlice(BUCKET_BYTES).order(ByteOrder.nativeOrder());
        buckets = (bytes - BUCKET_BYTES) / BYTES_PER_BUCKET; // the same for any alignment
        ringBytes = buckets * (BYTES_PER_BUCKET - BUCKET_BYTES);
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
        int at = offset(position(slot));
        byte[] value = new byte[memory.getShort(at + Short.BYTES)];
        memory.get(at + HEADER_BYTES + key.length(), value);
        return value;
    }

    /** Adds a row of the store that the cache does not have. */
    void add(Key key, byte[] value) {
        int bytes = room(key, value.length);
        if (bytes > MAX_ROW_BYTES) {
            return;
        }
        long left = ringBytes - end % ringBytes;
        end += left < bytes ? left : 0;
        int at = offset(end);
        memory.putShort(at, (short) key.length()).put(at + HEADER_BYTES, key.bytes());
        setValue(at, key, value);
        int first = bucket(key);
        int oldest = first;
        for (int slot = first; slot < first + BUCKET_BYTES; slot += Long.BYTES) {
            oldest = position(slot) < position(oldest) ? slot : oldest;
        }
        memory.putLong(oldest, (end << TAG_BITS) | (key.hashCode() & TAG));
        end += bytes;
    }

    /** Applies a change of the store, and returns whether the cache had its row. Otherwise nothing changes. */
    boolean update(Store.Change change) {
        int slot = find(change.key);
        if (slot < 0) {
            return false;
        }
        int at = offset(position(slot));
        byte[] value = change.value();
        if (value != null && room(change.key, value.length) <= room(change.key, memory.getShort(at + Short.BYTES))) {
            setValue(at, change.key, value);
            return true;
        }
        memory.putLong(slot, 0);
        if (value != null) {
            add(change.key, value);
        }
        return true;
    }

    /** Returns the bytes of a row in the ring. The padding lets most rows stay in place when a number in them grows. */
    private static int room(Key key, int valueBytes) {
        return (HEADER_BYTES + key.length() + valueBytes + Long.BYTES - 1) & -Long.BYTES;
    }

    private void setValue(int at, Key key, byte[] value) {
        memory.putShort(at + Short.BYTES, (short) value.length).put(at + HEADER_BYTES + key.length(), value);
    }

    /** Returns the slot of a row; -1 if there is none. */
    private int find(Key key) {
        int first = bucket(key);
        for (int slot = first; slot < first + BUCKET_BYTES; slot += Long.BYTES) {
            if (((memory.getLong(slot) ^ key.hashCode()) & TAG) == 0
                    && end - position(slot) <= ringBytes
                    && hasKey(offset(position(slot)), key.bytes())) {
                return slot;
            }
        }
        return -1;
    }

    private boolean hasKey(int at, byte[] key) {
        int length = memory.getShort(at);
        memory.get(at + HEADER_BYTES, storedKey, 0, length);
        return Arrays.equals(storedKey, 0, length, key, 0, key.length);
    }

    private int bucket(Key key) {
        return BUCKET_BYTES * (int) ((Integer.toUnsignedLong(key.hashCode()) * buckets) >>> Integer.SIZE);
    }

    private long position(int slot) {
        return memory.getLong(slot) >>> TAG_BITS;
    }

    private int offset(long position) {
        return buckets * BUCKET_BYTES + (int) (position % ringBytes);
    }
}
