// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.internal.codec.DecodedKeys;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One state of a cache, for its views and for methods that read all entries. Immutable. */
final class CacheView<K, V> extends AbstractMap<K, V> {
    final List<CachedEntry<K, V>> entries;
    private volatile @Nullable Map<K, CachedEntry<K, V>> index;

    CacheView(List<CachedEntry<K, V>> entries) {
        this.entries = entries;
    }

    /** Builds an index at the first call, because most views are only iterated. */
    @Override
    public boolean containsKey(@Nullable Object key) {
        Map<K, CachedEntry<K, V>> known = index;
        if (known == null) {
            List<CachedEntry<K, V>> decoded =
                    entries.stream().filter(entry -> entry.key != null).toList();
            known = DecodedKeys.map(decoded.stream().map(CachedEntry::getKey).toList(), decoded);
            index = known;
        }
        return known.containsKey(key);
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<K, V>> iterator() {
                return Collections.<Entry<K, V>>unmodifiableList(entries).iterator();
            }

            @Override
            public int size() {
                return entries.size();
            }
        };
    }
}
