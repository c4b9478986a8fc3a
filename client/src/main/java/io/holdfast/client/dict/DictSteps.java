// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.dict;

import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates the steps of transactions for a dict. Each step does what the method of {@link SharedDict} with its name
 * does.
 */
public interface DictSteps<K, V> {
    /** Reads the value of a key; null if it is absent. */
    Read<@Nullable V> get(K key);

    /**
     * Reads the revision of the last write to a key; null if it is absent, and 0 if it was written before cluster
     * version 7.
     */
    Read<@Nullable Long> revision(K key);

    /** Reads whether the dict has the key. */
    Read<Boolean> containsKey(K key);

    /** Reads the number of entries. */
    Read<Long> size();

    /** Writes a value. The result is the previous value, or null. */
    Step<@Nullable V> put(K key, V value);

    /** Writes a value if the key is absent. The result is the existing value, or null. */
    Step<@Nullable V> putIfAbsent(K key, V value);

    /** Writes a value if the key exists. The result is the previous value, or null. */
    Step<@Nullable V> replace(K key, V value);

    /** Writes a value if the key has the expected one. The result is whether it did. */
    Step<Boolean> replace(K key, V expected, V value);

    /** Removes a key. The result is its value, or null. */
    Step<@Nullable V> remove(K key);

    /** Removes a key if it has the expected value. The result is whether it did. */
    Step<Boolean> remove(K key, V expected);

    /** Writes all entries of the map with one step. */
    Step<@Nullable Void> update(Map<? extends K, ? extends V> map);

    /** Removes all entries. */
    Step<@Nullable Void> clear();
}
