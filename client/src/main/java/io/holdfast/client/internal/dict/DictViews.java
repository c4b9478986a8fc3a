// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.internal.command.ExactMatch;
import io.holdfast.client.internal.command.PageIterator;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.util.AbstractCollection;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The live views of a dict. Their spliterators have no known size, because the dict can change during a traversal. */
final class DictViews {
    private DictViews() {}

    /**
     * Removes the entries that satisfy a condition, with one command each. An entry is removed only if it still has the
     * value that the condition has tested.
     */
    private static <K, V> boolean removeIf(DictMap<K, V> dict, Predicate<MapEntry> condition) {
        boolean removed = false;
        Iterator<MapEntry> entries = dict.requests.entries(dict.executor::query, PageIterator.PAGE);
        while (entries.hasNext()) {
            MapEntry entry = entries.next();
            removed |= condition.test(entry) && removeUnchanged(dict, entry);
        }
        return removed;
    }

    private static boolean removeUnchanged(DictMap<?, ?> dict, MapEntry entry) {
        return ExactMatch.write(
                ExactMatch.isNeededFor(entry.getValue()),
                exact -> dict.executor.execute(dict.requests.change(entry.getKey(), entry.getValue(), null, exact)));
    }

    static final class Keys<K, V> extends AbstractSet<K> {
        private final DictMap<K, V> dict;

        Keys(DictMap<K, V> dict) {
            this.dict = dict;
        }

        @Override
        public Iterator<K> iterator() {
            return dict.iterator(entry -> dict.codec.decodeKey(entry.getKey()));
        }

        @Override
        public Spliterator<K> spliterator() {
            return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.DISTINCT | Spliterator.ORDERED);
        }

        @Override
        public int size() {
            return dict.size();
        }

        @Override
        public boolean isEmpty() {
            return dict.isEmpty();
        }

        @Override
        public boolean contains(@Nullable Object key) {
            return dict.containsKey(key);
        }

        @Override
        public boolean remove(@Nullable Object key) {
            Value wanted = dict.codec.lookup(key);
            return wanted != null && dict.executor.execute(dict.requests.remove(wanted, null, DictReply::getDone));
        }

        @Override
        public void clear() {
            dict.clear();
        }
    }

    static final class Values<K, V> extends AbstractCollection<V> {
        private final DictMap<K, V> dict;

        Values(DictMap<K, V> dict) {
            this.dict = dict;
        }

        @Override
        public Iterator<V> iterator() {
            return dict.iterator(entry -> dict.codec.decodeValue(entry.getValue()));
        }

        @Override
        public Spliterator<V> spliterator() {
            return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED);
        }

        @Override
        public int size() {
            return dict.size();
        }

        @Override
        public boolean isEmpty() {
            return dict.isEmpty();
        }

        @Override
        public boolean contains(@Nullable Object value) {
            return dict.containsValue(value);
        }

        @Override
        public boolean remove(@Nullable Object value) {
            Iterator<MapEntry> entries = dict.requests.entries(dict.executor::query, PageIterator.PAGE);
            while (entries.hasNext()) {
                MapEntry entry = entries.next();
                if (Objects.equals(value, dict.codec.decodeValue(entry.getValue())) && removeUnchanged(dict, entry)) {
                    return true;
                }
            }
            return false;
        }

        @Override
        public boolean removeAll(Collection<?> removed) {
            return removeIf(removed::contains);
        }

        @Override
        public boolean retainAll(Collection<?> kept) {
            Objects.requireNonNull(kept, "kept");
            return removeIf(each -> !kept.contains(each));
        }

        @Override
        public boolean removeIf(Predicate<? super V> condition) {
            Objects.requireNonNull(condition, "condition");
            return DictViews.removeIf(dict, entry -> condition.test(dict.codec.decodeValue(entry.getValue())));
        }

        @Override
        public void clear() {
            dict.clear();
        }
    }

    static final class Entries<K, V> extends AbstractSet<Map.Entry<K, V>> {
        private final DictMap<K, V> dict;

        Entries(DictMap<K, V> dict) {
            this.dict = dict;
        }

        @Override
        public Iterator<Map.Entry<K, V>> iterator() {
            return dict.iterator(this::live);
        }

        private Map.Entry<K, V> live(MapEntry entry) {
            return new LiveEntry<>(
                    dict, dict.codec.decodeKey(entry.getKey()), dict.codec.decodeValue(entry.getValue()));
        }

        @Override
        public boolean removeAll(Collection<?> removed) {
            if (size() <= removed.size()) {
                return removeIf(removed::contains);
            }
            boolean hasChanged = false;
            for (Object each : removed) {
                hasChanged |= remove(each);
            }
            return hasChanged;
        }

        @Override
        public boolean retainAll(Collection<?> kept) {
            Objects.requireNonNull(kept, "kept");
            return removeIf(each -> !kept.contains(each));
        }

        @Override
        public boolean removeIf(Predicate<? super Map.Entry<K, V>> condition) {
            Objects.requireNonNull(condition, "condition");
            return DictViews.removeIf(dict, entry -> condition.test(live(entry)));
        }

        @Override
        public Spliterator<Map.Entry<K, V>> spliterator() {
            return Spliterators.spliteratorUnknownSize(iterator(), Spliterator.DISTINCT | Spliterator.ORDERED);
        }

        @Override
        public int size() {
            return dict.size();
        }

        @Override
        public boolean isEmpty() {
            return dict.isEmpty();
        }

        @Override
        public boolean contains(@Nullable Object entry) {
            return entry instanceof Map.Entry<?, ?> wanted
                    && wanted.getKey() != null
                    && wanted.getValue() != null
                    && wanted.getValue().equals(dict.get(wanted.getKey()));
        }

        @Override
        public boolean remove(@Nullable Object entry) {
            return entry instanceof Map.Entry<?, ?> wanted
                    && wanted.getKey() != null
                    && dict.remove(wanted.getKey(), wanted.getValue());
        }

        @Override
        public void clear() {
            dict.clear();
        }
    }

    /** An entry as it was read. {@code setValue} writes to the dict. */
    private static final class LiveEntry<K, V> implements Map.Entry<K, V> {
        private final DictMap<K, V> dict;
        private final K key;
        private V value;

        LiveEntry(DictMap<K, V> dict, K key, V value) {
            this.dict = dict;
            this.key = key;
            this.value = value;
        }

        @Override
        public K getKey() {
            return key;
        }

        @Override
        public V getValue() {
            return value;
        }

        @Override
        public V setValue(V written) {
            V before = value;
            // The result is the value that was read, so the command need not return the previous one.
            dict.executor.execute(dict.requests.put(dict.codec.key(key), dict.codec.value(written), reply -> null));
            value = written;
            return before;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Map.Entry<?, ?> entry
                    && key.equals(entry.getKey())
                    && Objects.equals(value, entry.getValue());
        }

        @Override
        public int hashCode() {
            return key.hashCode() ^ Objects.hashCode(value);
        }

        @Override
        public String toString() {
            return key + "=" + value;
        }
    }
}
