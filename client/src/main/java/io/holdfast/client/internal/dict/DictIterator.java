// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.util.Iterator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Iterates over a dict in its order, page by page. Not thread-safe. */
final class DictIterator<T> implements Iterator<T> {
    /** Size of the first page. It is small, because many callers need only the first entries. */
    private static final int FIRST_PAGE = 100;

    private final DictMap<?, ?> dict;
    private final Function<MapEntry, T> reader;
    private final EntryPages entries;
    private @Nullable Value lastKey;

    DictIterator(DictMap<?, ?> dict, Function<MapEntry, T> reader) {
        this.dict = dict;
        this.reader = reader;
        this.entries = new EntryPages(dict.requests, dict.executor::query, FIRST_PAGE);
    }

    @Override
    public boolean hasNext() {
        return entries.hasNext();
    }

    @Override
    public T next() {
        MapEntry next = entries.next();
        lastKey = next.getKey();
        return reader.apply(next);
    }

    @Override
    public void remove() {
        Value key = lastKey;
        if (key == null) {
            throw new IllegalStateException("Call next() first, and then remove() at most once.");
        }
        lastKey = null;
        dict.executor.execute(dict.requests.remove(key, null, DictReply::getDone));
    }
}
