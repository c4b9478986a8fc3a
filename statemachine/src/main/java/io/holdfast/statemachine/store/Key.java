// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Key of a row: the prefix of the table and the parts of the key, as bytes that sort as the parts do.
 *
 * <p>Numbers have eight bytes, big-endian, and are never negative. Only the last part may have a variable length.
 *
 * <p>The first 17 bytes are fields, and most keys have no more. Such a key needs no array until it reaches RocksDB.
 * The JDK's methods that fill and compare arrays are slow until the JIT has compiled them.
 */
public final class Key implements Comparable<Key> {
    private static final int HEAD_BYTES = 1 + 2 * Long.BYTES;

    /** 2^64 divided by the golden ratio, which spreads consecutive numbers (Knuth, TAOCP volume 3, 6.4). */
    public static final long SPREAD = 0x9E3779B97F4A7C15L;

    // The head of the key, filled with zeros.
    private final byte prefix;
    private final long first;
    private final long second;
    private final byte headLength;

    /** All bytes; null if the head has them all. */
    private final byte @Nullable [] whole;

    private final int hash;

    private Key(byte prefix, long first, long second, int headLength, byte @Nullable [] whole) {
        this.prefix = prefix;
        this.first = first;
        this.second = second;
        this.headLength = (byte) headLength;
        this.whole = whole;
        long bits = mix(mix(first + prefix * SPREAD) ^ second);
        for (int at = HEAD_BYTES; whole != null && at < whole.length; at += Long.BYTES) {
            bits = mix(bits ^ read(whole, at));
        }
        this.hash = (int) ((bits * SPREAD) >>> Integer.SIZE);
    }

    private static long mix(long bits) {
        long spread = bits * SPREAD;
        return spread ^ spread >>> Integer.SIZE;
    }

    /** Returns eight bytes as a number. Bytes behind the end count as zeros. */
    private static long read(byte[] bytes, int from) {
        long number = 0;
        for (int at = from, shift = 56; shift >= 0 && at < bytes.length; at++, shift -= 8) {
            number |= (bytes[at] & 0xFFL) << shift;
        }
        return number;
    }

    /** Writes as many bytes of a number as fit. */
    private static void write(byte[] bytes, int from, long number) {
        for (int at = from, shift = 56; shift >= 0 && at < bytes.length; at++, shift -= 8) {
            bytes[at] = (byte) (number >>> shift);
        }
    }

    static Key of(byte prefix, long... parts) {
        int count = parts.length;
        if (count <= 2) {
            return new Key(prefix, count > 0 ? parts[0] : 0, count > 1 ? parts[1] : 0, 1 + 8 * count, null);
        }
        byte[] bytes = new byte[1 + 8 * count];
        bytes[0] = prefix;
        for (int i = 0; i < count; i++) {
            write(bytes, 1 + 8 * i, parts[i]);
        }
        return new Key(prefix, parts[0], parts[1], HEAD_BYTES, bytes);
    }

    static Key of(byte prefix, long part) {
        return new Key(prefix, part, 0, 1 + Long.BYTES, null);
    }

    static Key of(byte prefix, long first, long second) {
        return new Key(prefix, first, second, HEAD_BYTES, null);
    }

    static Key of(byte prefix, long part, byte[] last) {
        if (last.length <= Long.BYTES) {
            return new Key(prefix, part, read(last, 0), 9 + last.length, null);
        }
        byte[] bytes = endingWith(prefix, 9, last);
        write(bytes, 1, part);
        return new Key(prefix, part, read(last, 0), HEAD_BYTES, bytes);
    }

    static Key of(byte prefix, String last) {
        return ofBytes(endingWith(prefix, 1, last.getBytes(StandardCharsets.UTF_8)));
    }

    private static byte[] endingWith(byte prefix, int at, byte[] last) {
        byte[] bytes = new byte[at + last.length];
        bytes[0] = prefix;
        System.arraycopy(last, 0, bytes, at, last.length);
        return bytes;
    }

    /** Returns the key with these bytes. The caller must not change them afterwards. */
    public static Key ofBytes(byte[] bytes) {
        return new Key(
                bytes.length == 0 ? 0 : bytes[0],
                read(bytes, 1),
                read(bytes, 9),
                Math.min(bytes.length, HEAD_BYTES),
                bytes.length > HEAD_BYTES ? bytes : null);
    }

    /** Returns a key that was stored in a row with {@link #toByteString}. */
    public static Key of(ByteString remembered) {
        return ofBytes(remembered.toByteArray());
    }

    /** Returns the bytes of the key, to be stored in a row. */
    public ByteString toByteString() {
        return ByteString.copyFrom(bytes());
    }

    /** Returns the bytes of the key. The caller must not change them. */
    public byte[] bytes() {
        if (whole != null) {
            return whole;
        }
        byte[] bytes = new byte[headLength];
        if (headLength > 0) {
            bytes[0] = prefix;
        }
        write(bytes, 1, first);
        write(bytes, 9, second);
        return bytes;
    }

    int length() {
        return whole == null ? headLength : whole.length;
    }

    /** Returns the number of the key's table. */
    public int table() {
        return prefix & 0xFF;
    }

    /** Returns the number of bytes behind the given number of numbers. */
    public int lengthAfter(int numbers) {
        return length() - 1 - 8 * numbers;
    }

    /** Returns the number at a place, counted from 0. */
    public long number(int place) {
        if (lengthAfter(place + 1) < 0) {
            throw new IndexOutOfBoundsException("the key " + this + " has no number at place " + place);
        }
        return place == 0 ? first : place == 1 ? second : read(bytes(), 1 + 8 * place);
    }

    /** Returns the four bytes at an offset of 1, 5, 9 and so on. Bytes behind the end count as zeros. */
    int intAt(int offset) {
        if (offset >= HEAD_BYTES) {
            return whole == null ? 0 : (int) (read(whole, offset) >>> Integer.SIZE);
        }
        long number = offset <= Long.BYTES ? first : second;
        return (int) (offset % Long.BYTES == 1 ? number >>> Integer.SIZE : number);
    }

    /** Returns the text behind the given number of numbers. */
    public String text(int numbers) {
        int from = 1 + 8 * numbers;
        return new String(bytes(), from, length() - from, StandardCharsets.UTF_8);
    }

    /** Returns whether this key begins with all bytes of the prefix. */
    public boolean startsWith(Key prefix) {
        int length = prefix.length();
        if (length == 1) {
            return headLength > 0 && table() == prefix.table();
        }
        return length() >= length && Arrays.equals(bytes(), 0, length, prefix.bytes(), 0, length);
    }

    /** Returns the first key behind all keys that begin with this one. */
    public Key afterPrefix() {
        byte[] end = bytes().clone();
        for (int i = end.length - 1; i >= 0; i--) {
            if (++end[i] != 0) {
                return ofBytes(Arrays.copyOf(end, i + 1));
            }
        }
        throw new IllegalStateException("no key comes after the prefix " + this);
    }

    /** Returns the first key behind this one. */
    public Key next() {
        return ofBytes(Arrays.copyOf(bytes(), length() + 1));
    }

    @Override
    public int compareTo(Key other) {
        if (prefix != other.prefix) {
            return table() - other.table();
        }
        if (first != other.first) {
            return Long.compareUnsigned(first, other.first);
        }
        if (second != other.second) {
            return Long.compareUnsigned(second, other.second);
        }
        return (whole != null && other.whole != null)
                ? Arrays.compareUnsigned(whole, other.whole)
                : length() - other.length();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Key key
                && first == key.first
                && second == key.second
                && prefix == key.prefix
                && headLength == key.headLength
                && Arrays.equals(whole, key.whole);
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return java.util.HexFormat.of().formatHex(bytes());
    }
}
