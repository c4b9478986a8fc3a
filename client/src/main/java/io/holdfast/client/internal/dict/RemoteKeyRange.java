// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.KeyRange;
import io.holdfast.client.internal.command.PagedRead;
import io.holdfast.protocol.v1.DictEntries;
import io.holdfast.protocol.v1.MapEntry;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A range of a sorted dict of the cluster. */
final class RemoteKeyRange<V> implements KeyRange<V> {
    private final RemoteSortedDict<V> dict;
    private final KeyBounds bounds;

    RemoteKeyRange(RemoteSortedDict<V> dict, KeyBounds bounds) {
        this.dict = dict.within(bounds);
        this.bounds = bounds;
    }

    @Override
    public KeyRange<V> descending() {
        return new RemoteKeyRange<>(dict, bounds.descending());
    }

    @Override
    public KeyRange<V> after(String key) {
        return new RemoteKeyRange<>(dict, bounds.after(dict.bytes(key)));
    }

    @Override
    public List<Map.Entry<String, V>> page(int limit) {
        return dict.executor.reads().read(first(limit));
    }

    @Override
    public CompletableFuture<List<Map.Entry<String, V>>> pageAsync(int limit) {
        return dict.executor.reads().readAsync(first(limit));
    }

    private PagedRead<DictEntries, List<Map.Entry<String, V>>> first(int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("A page must have at least 1 entry, not " + limit + ".");
        }
        return dict.whole.reading(limit, entries -> {
            List<Map.Entry<String, V>> page = new ArrayList<>();
            while (page.size() < limit && entries.hasNext()) {
                page.add(decode(entries.next()));
            }
            return page;
        });
    }

    @Override
    public Map<String, V> copy() {
        return dict.copy();
    }

    @Override
    public CompletableFuture<Map<String, V>> copyAsync() {
        return dict.copyAsync();
    }

    @Override
    public Iterator<Map.Entry<String, V>> iterator() {
        return dict.iterator(this::decode);
    }

    private Map.Entry<String, V> decode(MapEntry entry) {
        return new SimpleImmutableEntry<>(entry.getKey().getText(), dict.codec.decodeValue(entry.getValue()));
    }
}
