// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.EntryChange.Cause;
import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.protocol.v1.EntryRemoved;
import io.holdfast.protocol.v1.WatchEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a cache, and the rules by which events change them. Only {@link #byKey} may be read without a lock.
 */
final class CacheEntries<K, V> {
    /** The entries whose keys can be decoded. */
    final ConcurrentHashMap<Object, CachedEntry<K, V>> byKey = new ConcurrentHashMap<>();

    /** All entries by the identity of their encoded keys, in insertion order. */
    private Map<String, CachedEntry<K, V>> all = new LinkedHashMap<>();

    private long bytes;

    @Nullable
    CachedEntry<K, V> get(String identity) {
        return all.get(identity);
    }

    Collection<CachedEntry<K, V>> all() {
        return all.values();
    }

    long bytes() {
        return bytes;
    }

    void put(CachedEntry<K, V> entry, long revision, List<CachedChange<K, V>> changes) {
        changes.add(indexed(new CachedChange<>(all.put(entry.identity, entry), entry, Cause.COMMAND, revision)));
    }

    void remove(WatchEvent event, List<CachedChange<K, V>> changes) {
        CachedEntry<K, V> removed =
                all.remove(WireValues.identity(event.getRemoved().getKey()));
        if (removed != null) {
            changes.add(indexed(new CachedChange<>(removed, null, causeOf(event.getRemoved()), event.getRevision())));
        }
    }

    private static Cause causeOf(EntryRemoved removed) {
        return switch (removed.getCause()) {
            case EXPIRY -> Cause.EXPIRY;
            case SESSION -> Cause.SESSION;
            case COMMAND, UNRECOGNIZED -> Cause.COMMAND;
        };
    }

    void clear(long revision, List<CachedChange<K, V>> changes) {
        all.values().forEach(entry -> changes.add(new CachedChange<>(entry, null, Cause.COMMAND, revision)));
        clear();
    }

    void clear() {
        all = new LinkedHashMap<>();
        byKey.clear();
        bytes = 0;
    }

    /** Replaces all entries, and returns the differences. Unchanged entries keep their decoded values. */
    List<CachedChange<K, V>> replace(List<CachedEntry<K, V>> entries, long revision) {
        Map<String, CachedEntry<K, V>> previous = all;
        List<CachedChange<K, V>> written = new ArrayList<>();
        all = new LinkedHashMap<>();
        for (CachedEntry<K, V> entry : entries) {
            CachedEntry<K, V> before = previous.remove(entry.identity);
            if (before != null && before.encodedValue.equals(entry.encodedValue)) {
                all.put(entry.identity, before);
            } else {
                all.put(entry.identity, entry);
                written.add(new CachedChange<>(before, entry, Cause.RELOADED, revision));
            }
        }
        List<CachedChange<K, V>> changes = new ArrayList<>();
        previous.values().forEach(gone -> changes.add(new CachedChange<>(gone, null, Cause.RELOADED, revision)));
        changes.addAll(written);
        changes.forEach(this::indexed);
        return changes;
    }

    /** Updates the index and the size. A key that stays is never absent from the index. */
    private CachedChange<K, V> indexed(CachedChange<K, V> change) {
        CachedEntry<K, V> before = change.before();
        CachedEntry<K, V> after = change.after();
        if (after != null) {
            bytes += after.bytes();
            if (after.key != null) {
                byKey.put(after.key, after);
            }
        }
        if (before != null) {
            bytes -= before.bytes();
            if (before.key != null) { // by identity: equals would decode the values
                byKey.computeIfPresent(before.key, (key, entry) -> isSame(entry, before) ? null : entry);
            }
        }
        return change;
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(Object one, Object other) {
        return one == other;
    }
}
