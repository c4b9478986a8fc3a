// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.CacheOptions;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.PageIterator;
import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.internal.object.ContentWalk;
import io.holdfast.client.internal.watch.RemoteChanges;
import io.holdfast.client.internal.watch.WatchSpec;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.Changes;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.MapEntry;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Implements the methods of a dict that need more than one command: loops, views, and reads of all entries. */
abstract class DictMap<K, V> extends AbstractMap<K, V> implements SharedDict<K, V> {
    final CommandExecutor executor;
    final DictRequests requests;
    final EntryCodec<K, V> codec;
    final BulkWrites<K, V> bulk;
    final DictSnapshot<K, V> whole;
    private final EntryUpdates<K, V> changes;

    DictMap(DictRequests requests, EntryCodec<K, V> codec) {
        this.executor = codec.executor();
        this.requests = requests;
        this.codec = codec;
        this.changes = new EntryUpdates<>(executor, requests, codec);
        this.bulk = new BulkWrites<>(executor, requests, codec);
        this.whole = new DictSnapshot<>(executor, requests, codec);
    }

    @Override
    public long sizeAsLong() {
        return executor.query(requests.size());
    }

    @Override
    public int size() {
        return (int) Math.min(Integer.MAX_VALUE, sizeAsLong());
    }

    @Override
    public boolean isEmpty() {
        return sizeAsLong() == 0;
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> map) {
        bulk.putAll(isSame(map) ? executor.reads().read(whole.copy()) : map);
    }

    /** Iterates over the entries in their order. */
    final <T> Iterator<T> iterator(Function<MapEntry, T> reader) {
        return requests.entries(executor::query, PageIterator.FIRST_PAGE)
                .decoded(reader, entry -> executor.execute(requests.remove(entry.getKey(), null, DictReply::getDone)));
    }

    /** Returns whether the other object is an instance for the same dict. */
    private boolean isSame(@Nullable Object other) {
        return other instanceof DictMap<?, ?> dict
                && requests.object().id() == dict.requests.object().id()
                && executor.client().sharesClusterWith(dict.executor.client());
    }

    @Override
    public CompletableFuture<@Nullable Void> putAllAsync(Map<? extends K, ? extends V> map) {
        return executor.callbacks().runAsync(() -> putAll(map));
    }

    @Override
    public @Nullable V compute(K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
        Objects.requireNonNull(function, "function");
        return changes.update(key, before -> function.apply(key, before));
    }

    @Override
    public CompletableFuture<@Nullable V> computeAsync(
            K key, BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
        return executor.callbacks().supplyAsync(() -> compute(key, function));
    }

    @Override
    public @Nullable V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends @Nullable V> function) {
        Objects.requireNonNull(function, "function");
        return changes.update(key, before -> {
            if (before == null) {
                return null;
            }
            return function.apply(key, before);
        });
    }

    @Override
    public CompletableFuture<@Nullable V> computeIfPresentAsync(
            K key, BiFunction<? super K, ? super V, ? extends @Nullable V> function) {
        return executor.callbacks().supplyAsync(() -> computeIfPresent(key, function));
    }

    @Override
    public @Nullable V computeIfAbsent(K key, Function<? super K, ? extends @Nullable V> function) {
        return changes.computeIfAbsent(key, Objects.requireNonNull(function, "function"));
    }

    @Override
    public CompletableFuture<@Nullable V> computeIfAbsentAsync(
            K key, Function<? super K, ? extends @Nullable V> function) {
        return executor.callbacks().supplyAsync(() -> computeIfAbsent(key, function));
    }

    @Override
    public @Nullable V merge(K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
        Objects.requireNonNull(function, "function");
        Objects.requireNonNull(value, "value");
        return changes.update(key, before -> before == null ? value : function.apply(before, value));
    }

    @Override
    public CompletableFuture<@Nullable V> mergeAsync(
            K key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
        return executor.callbacks().supplyAsync(() -> merge(key, value, function));
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function, "function");
        for (K key : keySet()) {
            computeIfPresent(key, (k, old) -> Objects.requireNonNull(function.apply(k, old)));
        }
    }

    @Override
    public CompletableFuture<@Nullable Void> replaceAllAsync(BiFunction<? super K, ? super V, ? extends V> function) {
        return executor.callbacks().runAsync(() -> replaceAll(function));
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new DictViews.Entries<>(this);
    }

    @Override
    public Set<K> keySet() {
        return new DictViews.Keys<>(this);
    }

    @Override
    public Collection<V> values() {
        return new DictViews.Values<>(this);
    }

    @Override
    public boolean containsValue(@Nullable Object value) {
        return whole.contains(Objects.requireNonNull(value, "value"));
    }

    @Override
    public CompletableFuture<Boolean> containsValueAsync(V value) {
        return executor.callbacks().supplyAsync(() -> containsValue(value));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (other == this || isSame(other)) {
            return true;
        }
        if (other instanceof SharedDict<?, ?> shared) {
            return ContentWalk.equal(requests.object(), shared.id(), () -> whole.isEqual(shared.copy()));
        }
        return other instanceof Map<?, ?> map && ContentWalk.equal(requests.object(), 0, () -> whole.isEqual(map));
    }

    @Override
    public int hashCode() {
        return ContentWalk.hash(requests.object(), whole::hash);
    }

    @Override
    public String toString() {
        return ContentWalk.text(requests.object(), whole::text);
    }

    @Override
    public Changes<K, V> changes() {
        return changes("");
    }

    @Override
    public Changes<K, V> changes(String keyPrefix) {
        return new RemoteChanges<>(
                executor, WatchSpec.of(requests.object()).withKeyPrefix(keyPrefix), codec.keys(), codec.values());
    }

    @Override
    public Baseline<Map<K, V>> baseline() {
        return whole.baseline(whole::decoded);
    }

    @Override
    public CompletableFuture<Baseline<Map<K, V>>> baselineAsync() {
        return executor.callbacks().supplyAsync(this::baseline);
    }

    @Override
    public CachedDict<K, V> cached(CacheOptions options) {
        return new RemoteCachedDict<>(whole, options, requests.bounds() == null ? null : CachedEntry::compareTextKeys);
    }

    @Override
    public CompletableFuture<CachedDict<K, V>> cachedAsync(CacheOptions options) {
        CompletableFuture<CachedDict<K, V>> loading = executor.callbacks().supplyAsync(() -> cached(options));
        CompletableFuture<CachedDict<K, V>> result = new CallFuture<>();
        CompletableFuture<?> _ = loading.whenComplete((cache, error) -> {
            if (error != null) {
                result.completeExceptionally(error);
            } else if (!result.complete(cache)) {
                cache.close();
            }
        });
        return result;
    }
}
