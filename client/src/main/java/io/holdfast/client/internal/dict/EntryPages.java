// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.protocol.v1.DictEntries;
import io.holdfast.protocol.v1.MapEntry;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.Function;

/** Iterates over the encoded entries of a dict in its order, page by page. */
final class EntryPages implements Iterator<MapEntry> {
    static final int PAGE = 1_000;

    private final DictRequests requests;
    private final Function<TypedQuery<DictEntries>, DictEntries> asker;
    private Iterator<MapEntry> page;
    private DictEntries last;

    /**
     * Reads the first page.
     *
     * @param asker sends a query to the cluster, for its current state, or to a cursor
     * @param first maximum number of entries in the first page
     */
    EntryPages(DictRequests requests, Function<TypedQuery<DictEntries>, DictEntries> asker, int first) {
        this.requests = requests;
        this.asker = asker;
        this.last = asker.apply(requests.page(null, first));
        this.page = last.getEntriesList().iterator();
    }

    @Override
    public boolean hasNext() {
        while (!page.hasNext() && last.getNext() != 0) {
            last = asker.apply(requests.page(last, PAGE));
            page = last.getEntriesList().iterator();
        }
        return page.hasNext();
    }

    @Override
    public MapEntry next() {
        if (!hasNext()) {
            throw new NoSuchElementException("The dict has no further entry");
        }
        return page.next();
    }
}
