// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds maps and sets, in insertion order, of keys that another client has chosen. A {@link HashMap} takes quadratic
 * time for keys with one hash code that it cannot order, such as lists, or numbers beside texts.
 */
public final class DecodedKeys {
    /** Maximum number of keys with one hash code in a {@link LinkedHashMap}. */
    private static final int COLLISIONS = 64;

    private DecodedKeys() {}

    /** Returns a modifiable map of each key to the value at the same index. */
    public static <K extends @Nullable Object, V extends @Nullable Object> Map<K, V> map(List<K> keys, List<V> values) {
        Map<K, V> map = emptyFor(keys);
        for (int i = 0; i < keys.size(); i++) {
            map.put(keys.get(i), values.get(i));
        }
        return map;
    }

    /** Returns a modifiable set of the keys. */
    public static <K extends @Nullable Object> Set<K> set(List<K> keys) {
        Set<K> set = Collections.newSetFromMap(DecodedKeys.<K, Boolean>emptyFor(keys));
        set.addAll(keys);
        return set;
    }

    private static <K extends @Nullable Object, V extends @Nullable Object> Map<K, V> emptyFor(List<K> keys) {
        if (keys.size() > COLLISIONS) {
            Map<Integer, Integer> counts = new HashMap<>();
            for (K key : keys) {
                if (key != null && counts.merge(key.hashCode(), 1, Integer::sum) > COLLISIONS) {
                    return new FingerprintMap<>();
                }
            }
        }
        return new LinkedHashMap<>();
    }
}
