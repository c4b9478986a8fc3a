// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import com.google.protobuf.ByteString;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.protocol.v1.Value;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a cache. It keeps the encoded form, so a program that modifies a decoded value cannot change what the
 * cache compares or copies. The value is decoded at its first read, because that may fail or block. This class is
 * thread-safe.
 */
final class CachedEntry<K, V> implements Map.Entry<K, V> {
    /** Estimated size of the objects that hold an entry. */
    private static final int OVERHEAD_BYTES = 256;

    private static final Object NOT_DECODED = new Object();

    final String identity;
    final Value encodedKey;
    final Value encodedValue;

    /** The decoded key; null if it cannot be decoded. */
    final @Nullable K key;

    private final EntryCodec<K, V> codec;
    private volatile @Nullable Object value = NOT_DECODED;

    CachedEntry(Value encodedKey, Value encodedValue, EntryCodec<K, V> codec) {
        this.identity = WireValues.identity(encodedKey);
        this.encodedKey = encodedKey;
        this.encodedValue = encodedValue;
        this.codec = codec;
        this.key = keyOrNull(encodedKey, codec);
    }

    private static <K> @Nullable K keyOrNull(Value encoded, EntryCodec<K, ?> codec) {
        try {
            return codec.decodeKey(encoded);
        } catch (DecodingException e) {
            return null; // getKey throws it to the program
        }
    }

    /** Compares entries in the order of a sorted dict. */
    static int compareTextKeys(CachedEntry<?, ?> one, CachedEntry<?, ?> other) {
        return ByteString.unsignedLexicographicalComparator()
                .compare(one.encodedKey.getTextBytes(), other.encodedKey.getTextBytes());
    }

    /** Returns the size with which the entry counts for limits. */
    int bytes() {
        return encodedKey.getSerializedSize() + encodedValue.getSerializedSize() + OVERHEAD_BYTES;
    }

    @Override
    public K getKey() {
        return key != null ? key : codec.decodeKey(encodedKey);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the field has a V, which is null if another client has stored null
    public V getValue() {
        Object known = value;
        if (known == NOT_DECODED) {
            known = codec.decodeValue(encodedValue);
            value = known;
        }
        return (V) known;
    }

    @Override
    public V setValue(V other) {
        throw RemoteCachedDict.unmodifiable();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Map.Entry<?, ?> entry
                && Objects.equals(getKey(), entry.getKey())
                && Objects.equals(getValue(), entry.getValue());
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(getKey()) ^ Objects.hashCode(getValue());
    }

    @Override
    public String toString() {
        return getKey() + "=" + getValue();
    }
}
