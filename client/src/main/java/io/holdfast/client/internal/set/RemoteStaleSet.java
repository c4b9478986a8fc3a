// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.set;

import io.holdfast.client.object.StaleAnswer;
import io.holdfast.client.set.StaleSet;
import org.jspecify.annotations.Nullable;

/** Stale reads of a set. */
record RemoteStaleSet<E extends @Nullable Object>(SetRequests<E> requests) implements StaleSet<E> {
    @Override
    public StaleAnswer<Boolean> contains(E element) {
        return requests.executor().queryStale(requests.contains(requests.encode(element)));
    }

    @Override
    public StaleAnswer<Long> size() {
        return requests.executor().queryStale(requests.size());
    }
}
