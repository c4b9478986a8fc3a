// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.dict;

import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A dict with keys of text in ascending order, which can be read by prefix and by range.
 *
 * <pre>{@code
 * SharedSortedDict<String> config = client.sortedDict("config", String.class);
 * Map<String, String> database = config.withPrefix("db/").copy();
 * List<Map.Entry<String, String>> newest = config.withPrefix("audit/").descending().page(10);
 * }</pre>
 *
 * <p>All methods of {@link SharedDict} work. Iterators, {@link #copy} and {@code toString} follow the order of the
 * keys, and {@link #popLast} removes the greatest key.
 *
 * <p>Keys are ordered by their UTF-8 bytes, which is the order of their code points. {@link String#compareTo} differs
 * only where it compares a character above U+FFFF with one from U+E000 to U+FFFF.
 *
 * @param <V> the type of the values
 */
public interface SharedSortedDict<V> extends SharedDict<String, V> {
    /**
     * Returns the entries whose keys begin with a prefix; all entries for an empty prefix. Sends nothing.
     *
     * @throws IllegalArgumentException if the prefix is not well-formed Unicode, or longer than a key can be
     */
    KeyRange<V> withPrefix(String prefix);

    /**
     * Returns the entries with keys from {@code from}, inclusive, to {@code to}, exclusive. Sends nothing.
     *
     * @param from null for no lower bound
     * @param to null for no upper bound
     * @throws IllegalArgumentException if {@code from} is greater than {@code to}, or a bound cannot be a key
     */
    KeyRange<V> range(@Nullable String from, @Nullable String to);

    /** Removes the entry with the least key, and returns it. Returns an empty result if the dict is empty. */
    Optional<Map.Entry<String, @Nullable V>> popFirst();

    /** Removes the first entry like {@link #popFirst}, without blocking. */
    CompletableFuture<Optional<Map.Entry<String, @Nullable V>>> popFirstAsync();

    @Override
    SharedSortedDict<V> expiringAfter(Duration ttl);

    @Override
    SharedSortedDict<V> boundToSession();

    @Override
    SharedSortedDict<V> guardedBy(LockHandle held);

    @Override
    SharedSortedDict<V> guardedBy(Guard guard);
}
