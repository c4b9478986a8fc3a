// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.dict;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The entries of a {@link SharedSortedDict} within a range of keys, in ascending or descending order. An instance holds
 * no entries: each read asks the cluster. It is immutable and safe for use by multiple threads.
 *
 * <pre>{@code
 * KeyRange<Order> orders = dict.withPrefix("2026/");
 * List<Map.Entry<String, Order>> first = orders.page(50);
 * List<Map.Entry<String, Order>> second = orders.after(first.get(49).getKey()).page(50);
 * }</pre>
 *
 * <p>Entries are immutable copies. A value that cannot be decoded causes a {@link
 * io.holdfast.client.errors.DecodingException}; an iterator continues after that entry.
 *
 * @param <V> the type of the values
 */
public interface KeyRange<V> extends Iterable<Map.Entry<String, V>> {
    /** Returns the same entries, with the greatest key first. */
    KeyRange<V> descending();

    /**
     * Returns the entries of this range that come after a key in its order. The key need not exist.
     *
     * @throws IllegalArgumentException if the text cannot be a key
     */
    KeyRange<V> after(String key);

    /**
     * Returns the first entries at one point in time. The caller may modify the list.
     *
     * @param limit the number of entries; positive. The list is shorter only if the range has no more
     */
    List<Map.Entry<String, V>> page(int limit);

    /**
     * Returns the first entries like {@link #page}, without blocking. More than 1,000 entries, or than 1 MiB, occupy a
     * thread of the client's callback executor until all are read.
     */
    CompletableFuture<List<Map.Entry<String, V>>> pageAsync(int limit);

    /** Returns all entries at one point in time, in the order of this range. The caller may modify the map. */
    Map<String, V> copy();

    /** Returns all entries like {@link #copy}, without blocking; see {@link #pageAsync}. */
    CompletableFuture<Map<String, V>> copyAsync();

    /**
     * Returns an iterator that reads page by page. It is weakly consistent, as the iterators of the dict. Its {@code
     * remove} removes the key regardless of its current value.
     */
    @Override
    Iterator<Map.Entry<String, V>> iterator();
}
