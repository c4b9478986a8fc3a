// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the entries of a dict. It checks the size of encoded keys and values, because a value that is
 * much too large would not fit into a frame.
 */
record EntryCodec<K, V>(ContentCodec<K> keys, ContentCodec<V> values, CommandExecutor executor) {

    /** Creates the codec. It decodes null values, which only clients in other languages write. */
    static <K, V> EntryCodec<K, V> of(Codec<K> keys, Codec<V> values, CommandExecutor executor) {
        return new EntryCodec<>(ContentCodec.exactly(keys), ContentCodec.of(values), executor);
    }

    Value key(K key) {
        return executor.limits().checkedKey(keys.encodeToMatch(Objects.requireNonNull(key, "key")));
    }

    Value value(V value) {
        return executor.limits().checkedValue(values.encode(Objects.requireNonNull(value, "value")));
    }

    /** Encodes a value that is only compared with the stored ones. */
    Value expected(V value) {
        return executor.limits().checkedValue(values.encodeToMatch(Objects.requireNonNull(value, "value")));
    }

    MapEntry entry(Map.Entry<? extends K, ? extends V> entry) {
        return MapEntry.newBuilder()
                .setKey(key(entry.getKey()))
                .setValue(value(entry.getValue()))
                .build();
    }

    /**
     * Encodes an object of any type. Returns null if this is not possible, so that the object cannot be a key of the
     * dict.
     */
    @SuppressWarnings("unchecked") // the codec detects an object that is not a K
    @Nullable
    Value lookup(@Nullable Object key) {
        Objects.requireNonNull(key, "key");
        try {
            return key((K) key);
        } catch (ClassCastException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Encodes an object of any type. Returns null if this is not possible, so that no entry has this value. */
    @SuppressWarnings("unchecked") // the codec detects an object that is not a V
    @Nullable
    Value lookupValue(@Nullable Object value) {
        if (value == null) {
            return null;
        }
        try {
            return expected((V) value);
        } catch (ClassCastException | IllegalArgumentException e) {
            return null;
        }
    }

    K decodeKey(Value key) {
        return keys.decode(key);
    }

    V decodeValue(Value value) {
        return values.decode(value);
    }

    @Nullable
    V decodeOrNull(@Nullable Value value) {
        return value == null ? null : values.decode(value);
    }

    /** Returns the value that the command has removed or replaced, or null if there was none. */
    @Nullable
    V previous(DictReply reply) {
        return reply.hasPrevious() ? values.decodeTaken(reply.getPrevious()) : null;
    }

    /** Returns the existing value because of which the command has changed nothing, or null if there is none. */
    @Nullable
    V existing(DictReply reply) {
        return reply.hasPrevious() ? values.decode(reply.getPrevious()) : null;
    }

    /** Returns the value of the key after {@code putIfAbsent}. */
    V valueAfter(DictReply reply, V put) {
        return reply.getDone() ? put : values.decode(reply.getPrevious());
    }

    V decodeOrThrow(K key, @Nullable Value value) {
        if (value == null) {
            throw missing(key);
        }
        return values.decode(value);
    }

    static NoSuchElementException missing(Object key) {
        return new NoSuchElementException("The dict has no key " + key);
    }

    /**
     * Returns the entry that was removed, or an empty result if the dict was empty.
     *
     * @throws io.holdfast.client.errors.DecodingException with the encoded key and value, if one of them cannot be
     *     decoded
     */
    Optional<Map.Entry<K, @Nullable V>> removed(DictReply reply) {
        if (!reply.getDone()) {
            return Optional.empty();
        }
        return ContentCodec.taken(
                List.of(reply.getKey(), reply.getPrevious()),
                () -> Optional.of(new SimpleImmutableEntry<>(keys.decode(reply.getKey()), existing(reply))));
    }
}
