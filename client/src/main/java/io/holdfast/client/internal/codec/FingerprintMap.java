// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import java.math.BigInteger;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Map in insertion order that hashes the contents of its keys with a random seed, so that nobody can choose keys that
 * collide. A key of another class than those of the value model defines its own equality, so its hash code is used, and
 * its natural order if it has one.
 */
final class FingerprintMap<K extends @Nullable Object, V extends @Nullable Object> extends AbstractMap<K, V> {
    private final long seed = ThreadLocalRandom.current().nextLong();
    private final Map<Slot, Entry<K, V>> entries = new LinkedHashMap<>();

    /** Key with its fingerprint. A hash map uses the order only for keys that collide. */
    private record Slot(long fingerprint, @Nullable Object key) implements Comparable<Slot> {
        @Override
        public boolean equals(Object other) {
            return other instanceof Slot slot && fingerprint == slot.fingerprint && Objects.equals(key, slot.key);
        }

        @Override
        public int hashCode() {
            return Long.hashCode(fingerprint);
        }

        @Override
        @SuppressWarnings("unchecked") // both keys have the same class
        public int compareTo(Slot other) {
            return key instanceof Comparable<?> own && other.key != null && own.getClass() == other.key.getClass()
                    ? ((Comparable<Object>) own).compareTo(other.key)
                    : 0;
        }
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return entries.containsKey(slot(key));
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        Entry<K, V> entry = entries.get(slot(key));
        return entry == null ? null : entry.getValue();
    }

    @Override
    public @Nullable V put(K key, V value) {
        Entry<K, V> before = entries.putIfAbsent(slot(key), new SimpleEntry<>(key, value));
        return before == null ? null : before.setValue(value);
    }

    @Override
    public @Nullable V remove(@Nullable Object key) {
        Entry<K, V> entry = entries.remove(slot(key));
        return entry == null ? null : entry.getValue();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<K, V>> iterator() {
                return entries.values().iterator();
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
    }

    private Slot slot(@Nullable Object key) {
        return new Slot(fingerprint(key), key);
    }

    /** Returns a number that is the same for equal objects. */
    private long fingerprint(@Nullable Object key) {
        if (key instanceof List<?> list) {
            return list.stream().mapToLong(this::fingerprint).reduce(mix(seed, 1), this::mix);
        }
        if (key instanceof Set<?> set) {
            return mix(2, set.stream().mapToLong(this::fingerprint).sum());
        }
        if (key instanceof Map<?, ?> map) {
            return mix(
                    3,
                    map.entrySet().stream()
                            .mapToLong(entry -> mix(fingerprint(entry.getKey()), fingerprint(entry.getValue())))
                            .sum());
        }
        if (key instanceof String text) {
            return text.chars().asLongStream().reduce(mix(seed, 4), this::mix);
        }
        if (key instanceof BigInteger number) {
            long fingerprint = mix(seed, 5);
            for (byte each : number.toByteArray()) {
                fingerprint = mix(fingerprint, each);
            }
            return fingerprint;
        }
        if (key instanceof Double real) {
            return mix(6, Double.doubleToLongBits(real));
        }
        return key instanceof Long number ? mix(7, number) : mix(8, Objects.hashCode(key));
    }

    private long mix(long state, long next) {
        return scramble(scramble(state ^ seed) + next);
    }

    /** Lets each bit change all others, by two multiplications with 2^64 divided by the golden ratio. */
    private static long scramble(long bits) {
        long once = (bits ^ bits >>> 32) * 0x9E3779B97F4A7C15L;
        long twice = (once ^ once >>> 29) * 0x9E3779B97F4A7C15L;
        return twice ^ twice >>> 32;
    }
}
