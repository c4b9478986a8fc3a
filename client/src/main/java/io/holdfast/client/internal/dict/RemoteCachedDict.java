// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.CacheListener;
import io.holdfast.client.dict.CacheOptions;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.internal.codec.DecodedKeys;
import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.client.internal.watch.Subscriptions;
import io.holdfast.client.internal.watch.Watches;
import io.holdfast.client.lifecycle.Lifecycle;
import io.holdfast.client.watch.Baseline;
import io.holdfast.protocol.v1.Value;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The methods of a cache. Each one reads a single state. */
final class RemoteCachedDict<K, V> extends AbstractMap<K, V> implements CachedDict<K, V> {
    private final DictSnapshot<K, V> dict;
    private final CacheUpdater<K, V> updater;
    private final CacheState<K, V> state;

    /**
     * Loads a cache.
     *
     * @param order the order of the dict; null for insertion order
     */
    RemoteCachedDict(DictSnapshot<K, V> dict, CacheOptions options, @Nullable Comparator<CachedEntry<K, V>> order) {
        this.dict = dict;
        this.updater = new CacheUpdater<>(dict, Objects.requireNonNull(options, "options"), order);
        this.state = updater.state;
        updater.start();
    }

    private @Nullable CachedEntry<K, V> find(@Nullable Object key) {
        long stamp = state.stamp();
        CachedEntry<K, V> entry = state.peek(Objects.requireNonNull(key, "key"));
        return state.isValid(stamp) && (entry != null || equalsItsDecodedForm(key)) ? entry : findEncoded(key);
    }

    /** Returns whether an absent key needs no second look-up. An array does, and an Integer that is read as a Long. */
    private static boolean equalsItsDecodedForm(Object key) {
        return key instanceof String || key instanceof Long;
    }

    private @Nullable CachedEntry<K, V> findEncoded(Object key) {
        Value encoded = dict.codec().lookup(key);
        String identity = encoded == null ? null : WireValues.identity(encoded);
        return state.<@Nullable CachedEntry<K, V>>read(entries -> {
            CachedEntry<K, V> entry = entries.byKey.get(key);
            return entry != null || identity == null ? entry : entries.get(identity);
        });
    }

    @Override
    public @Nullable V get(@Nullable Object key) {
        CachedEntry<K, V> entry = find(key);
        return entry == null ? null : entry.getValue();
    }

    @Override
    public V getOrDefault(@Nullable Object key, V absent) {
        CachedEntry<K, V> entry = find(key);
        return entry == null ? absent : entry.getValue();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return find(key) != null;
    }

    @Override
    public int size() {
        return state.read(entries -> entries.all().size());
    }

    private CacheView<K, V> view() {
        return state.view().state();
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
        return view().entrySet();
    }

    @Override
    public Set<K> keySet() {
        return view().keySet();
    }

    @Override
    public Collection<V> values() {
        return view().values();
    }

    @Override
    public Baseline<Map<K, V>> copy() {
        Baseline<CacheView<K, V>> view = state.view();
        List<K> keys = new ArrayList<>();
        List<V> values = new ArrayList<>();
        for (CachedEntry<K, V> entry : view.state().entries) {
            keys.add(dict.codec().decodeKey(entry.encodedKey));
            values.add(dict.codec().decodeValue(entry.encodedValue));
        }
        return new Baseline<>(DecodedKeys.map(keys, values), view.revision());
    }

    @Override
    public long revision() {
        return state.revision();
    }

    @Override
    public Duration age() {
        return updater.age();
    }

    @Override
    public void sync() {
        state.requireRunning();
        long begun = System.nanoTime();
        long revision = dict.executor()
                .unbound()
                .query(Subscriptions.withRevision(dict.requests().size()))
                .revision();
        boolean _ = state.readAfter(revision, entries -> true);
        updater.wasCurrentAt(begun);
    }

    @Override
    public CompletableFuture<@Nullable Void> syncAsync() {
        return dict.executor().callbacks().runAsync(this::sync);
    }

    @Override
    public void addListener(CacheListener<K, V> listener) {
        state.addListener(
                Objects.requireNonNull(listener, "listener"),
                Watches.of(dict.executor()).consumers());
    }

    @Override
    public void removeListener(CacheListener<K, V> listener) {
        state.removeListener(listener);
    }

    @Override
    public Lifecycle lifecycle() {
        return updater.follower.lifecycle();
    }

    @Override
    public void close() {
        updater.end(
                () -> new IllegalStateException(
                        "The cache of " + dict.requests().object() + " is closed."),
                false);
    }

    @Override
    public V put(K key, V value) {
        throw unmodifiable();
    }

    @Override
    public V remove(@Nullable Object key) {
        throw unmodifiable();
    }

    @Override
    public void clear() {
        throw unmodifiable();
    }

    static UnsupportedOperationException unmodifiable() {
        return new UnsupportedOperationException("A cache cannot be modified. Write to its SharedDict.");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this || view().equals(other);
    }

    @Override
    public int hashCode() {
        return view().hashCode();
    }

    @Override
    public String toString() {
        return state.hasEnded() ? "CachedDict[" + dict.requests().object() + ", ended]" : view().toString();
    }
}
