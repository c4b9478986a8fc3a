// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.EntryChange;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The entries of a key before and after a change. At most one of them is null. */
record CachedChange<K, V>(
        @Nullable CachedEntry<K, V> before, @Nullable CachedEntry<K, V> after, Cause cause, long revision)
        implements EntryChange<K, V> {

    CachedEntry<K, V> entry() {
        return after != null ? after : Objects.requireNonNull(before);
    }

    /** Returns the size of the entries that the change keeps in memory. */
    long bytes() {
        return (before == null ? 0L : before.bytes()) + (after == null ? 0L : after.bytes());
    }

    @Override
    public Type type() {
        if (before == null) {
            return Type.ADDED;
        }
        return after == null ? Type.REMOVED : Type.UPDATED;
    }

    @Override
    public K key() {
        return entry().getKey();
    }

    @Override
    public @Nullable V oldValue() {
        return before == null ? null : before.getValue();
    }

    @Override
    public @Nullable V newValue() {
        return after == null ? null : after.getValue();
    }

    /** Returns the change without its contents, which may be large or secret. */
    @Override
    public String toString() {
        return type() + " (" + cause + ") at " + revision;
    }
}
