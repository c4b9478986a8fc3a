// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ExactMatch;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.Value;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Compare-and-set loops over single entries. They compare encoded values, because a codec may encode a decoded value
 * differently.
 */
record EntryUpdates<K, V>(CommandExecutor executor, DictRequests requests, EntryCodec<K, V> codec) {

    /** Computes the new value of an entry. Null stands for no entry, both as the argument and as the result. */
    interface Change<V> {
        @Nullable
        V apply(@Nullable V before);
    }

    /** Sets the entry to the result of the function, and returns it. */
    @Nullable
    V update(K key, Change<V> function) {
        Value wanted = codec.key(key);
        while (true) {
            Value before = executor.query(requests.get(wanted, found -> found));
            V old = codec.decodeOrNull(before);
            V after = function.apply(old);
            if ((old == null && after == null) || change(wanted, before, after)) {
                return after;
            }
        }
    }

    /** Returns the value of the key. If there is none, or it is null, sets it to the result of the function. */
    @Nullable
    V computeIfAbsent(K key, Function<? super K, ? extends @Nullable V> function) {
        Value wanted = codec.key(key);
        while (true) {
            Value before = executor.query(requests.get(wanted, found -> found));
            V old = codec.decodeOrNull(before);
            V made = old == null ? function.apply(key) : null;
            if (made == null || change(wanted, before, made)) {
                return made == null ? old : made;
            }
        }
    }

    /** Writes the new value of an entry. Returns false if another client has changed the entry meanwhile. */
    private boolean change(Value key, @Nullable Value before, @Nullable V after) {
        if (before == null) {
            return after != null && executor.execute(requests.putIfAbsent(key, codec.value(after), DictReply::getDone));
        }
        Value value = after == null ? null : codec.value(after);
        return ExactMatch.write(
                ExactMatch.isNeededFor(before), exact -> executor.execute(requests.change(key, before, value, exact)));
    }
}
