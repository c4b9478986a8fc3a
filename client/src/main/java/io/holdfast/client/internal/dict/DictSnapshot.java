// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.internal.codec.DecodedKeys;
import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.PageIterator;
import io.holdfast.client.internal.command.PagedRead;
import io.holdfast.client.internal.command.PagedReads;
import io.holdfast.client.internal.watch.Subscriptions;
import io.holdfast.client.internal.watch.WatchSpec;
import io.holdfast.client.internal.watch.Watches;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.watch.Baseline;
import io.holdfast.protocol.v1.DictEntries;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads all entries of a dict at one point in time. Except for {@link #copy}, the methods keep only one page in memory.
 */
record DictSnapshot<K, V>(CommandExecutor executor, DictRequests requests, EntryCodec<K, V> codec) {

    PagedRead<DictEntries, Map<K, V>> copy() {
        return reading(this::decoded);
    }

    Map<K, V> decoded(Iterator<MapEntry> entries) {
        List<K> keys = new ArrayList<>();
        List<V> values = new ArrayList<>();
        entries.forEachRemaining(entry -> {
            keys.add(codec.decodeKey(entry.getKey()));
            values.add(codec.decodeValue(entry.getValue()));
        });
        return DecodedKeys.map(keys, values);
    }

    /** Reads all entries with their revision, from which a watch can continue. */
    <R> Baseline<R> baseline(Function<Iterator<MapEntry>, R> reader) {
        PagedReads reads = executor.unbound().reads();
        return Watches.of(executor)
                .subscriptions()
                .baseline(
                        WatchSpec.of(requests.object()),
                        () -> reads.read(new PagedRead<Baseline<DictEntries>, Baseline<R>>(
                                Subscriptions.withRevision(requests.page(null, PageIterator.PAGE)),
                                first -> first.state().getNext() == 0,
                                first -> new Baseline<>(
                                        reader.apply(
                                                first.state().getEntriesList().iterator()),
                                        first.revision()),
                                cursor -> new Baseline<>(
                                        reader.apply(requests.entries(cursor::query, PageIterator.PAGE)),
                                        cursor.revision()))));
    }

    /** Returns whether any entry has the value. */
    boolean contains(Object value) {
        Value wanted = codec.lookupValue(value);
        return wanted != null
                && read(entries -> {
                    while (entries.hasNext()) {
                        Value each = entries.next().getValue();
                        if (WireValues.equal(each, wanted) || value.equals(codec.decodeValue(each))) {
                            return true;
                        }
                    }
                    return false;
                });
    }

    /** Returns whether the map has the same entries. */
    boolean isEqual(Map<?, ?> other) {
        return read(entries -> {
            int count = 0;
            for (; entries.hasNext(); count++) {
                MapEntry entry = entries.next();
                K key = codec.decodeKey(entry.getKey());
                @Nullable Object held = other.get(key);
                if (!Objects.equals(codec.decodeValue(entry.getValue()), held)
                        || (held == null && !other.containsKey(key))) {
                    return false;
                }
            }
            return count == other.size();
        });
    }

    /** Returns the hash code of a map with these entries. */
    int hash() {
        return read(entries -> {
            int hash = 0;
            while (entries.hasNext()) {
                MapEntry entry = entries.next();
                hash += codec.decodeKey(entry.getKey()).hashCode()
                        ^ Objects.hashCode(codec.decodeValue(entry.getValue()));
            }
            return hash;
        });
    }

    /** Returns the entries as text, in the format of {@link java.util.AbstractMap#toString}. */
    String text() {
        return read(entries -> {
            StringJoiner all = new StringJoiner(", ", "{", "}");
            entries.forEachRemaining(entry ->
                    all.add(codec.decodeKey(entry.getKey()) + "=" + textOf(codec.decodeValue(entry.getValue()))));
            return all.toString();
        });
    }

    private static String textOf(@Nullable Object value) {
        return value instanceof SharedObject object
                ? "#" + object.id() // the text of its contents could be infinite
                : String.valueOf(value);
    }

    private <R> R read(Function<Iterator<MapEntry>, R> reader) {
        return executor.reads().read(reading(reader));
    }

    private <R> PagedRead<DictEntries, R> reading(Function<Iterator<MapEntry>, R> reader) {
        return reading(Long.MAX_VALUE, reader);
    }

    /** Returns a read whose reader takes at most {@code limit} entries. */
    <R> PagedRead<DictEntries, R> reading(long limit, Function<Iterator<MapEntry>, R> reader) {
        int firstPage = (int) Math.min(limit, PageIterator.PAGE);
        return new PagedRead<>(
                requests.page(null, firstPage),
                first -> first.getNext() == 0 || first.getEntriesCount() == limit,
                first -> reader.apply(first.getEntriesList().iterator()),
                cursor -> reader.apply(requests.entries(cursor::query, firstPage)));
    }
}
