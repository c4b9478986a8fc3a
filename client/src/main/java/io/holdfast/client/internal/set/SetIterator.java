// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.set;

import io.holdfast.protocol.v1.SetElements;
import io.holdfast.protocol.v1.Value;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/** Iterates over a set in its order, page by page. Not thread-safe. */
final class SetIterator<E extends @Nullable Object> implements Iterator<E> {
    /** Size of the first page. It is small, because many callers need only the first elements. */
    private static final int FIRST_PAGE = 100;

    private final SetRequests<E> requests;
    private SetElements page;
    private int index;
    private @Nullable Value last;

    SetIterator(SetRequests<E> requests) {
        this.requests = requests;
        this.page = requests.executor().query(requests.page(0, FIRST_PAGE));
    }

    @Override
    public boolean hasNext() {
        while (index == page.getElementsCount() && page.getNext() != 0) {
            page = requests.executor().query(requests.page(page.getNext(), SetRequests.PAGE));
            index = 0;
        }
        return index < page.getElementsCount();
    }

    @Override
    public E next() {
        if (!hasNext()) {
            throw new NoSuchElementException("The set has no further element");
        }
        last = page.getElements(index++);
        return requests.codec().decode(last);
    }

    @Override
    public void remove() {
        Value element = last;
        if (element == null) {
            throw new IllegalStateException("Call next() first, and then remove() at most once.");
        }
        last = null;
        requests.executor().execute(requests.remove(List.of(element)));
    }
}
