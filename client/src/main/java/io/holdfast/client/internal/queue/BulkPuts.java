// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.queue;

import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.session.SessionLimits;
import io.holdfast.protocol.v1.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Encodes items, and puts many of them together.
 *
 * @param maxsize the maximum number of items in the queue; 0 if there is no bound
 */
record BulkPuts<E>(CommandExecutor executor, QueueRequests requests, ContentCodec<E> codec, long maxsize) {
    /** Maximum size of a value's tag and length, in bytes. */
    private static final int FIELD_BYTES = 5;

    /**
     * Encodes the items for one command.
     *
     * @throws IllegalArgumentException if there are too many items or bytes
     */
    List<Value> forOne(Collection<? extends E> items) {
        return executor.limits().checkedBulk(encoded(items), BulkPuts::bytesOf);
    }

    /**
     * Encodes an item for a command of its own.
     *
     * @throws IllegalArgumentException if the item is too large
     */
    List<Value> single(E item) {
        SessionLimits limits = executor.limits();
        Value value = encoded(item, limits);
        return limits.checkedBulk(List.of(value), BulkPuts::bytesOf);
    }

    private List<Value> encoded(Collection<? extends E> items) {
        SessionLimits limits = executor.limits();
        List<Value> values = new ArrayList<>();
        for (E item : items) {
            values.add(encoded(item, limits));
        }
        return values;
    }

    private Value encoded(E item, SessionLimits limits) {
        return limits.checkedValue(codec.encode(Objects.requireNonNull(item, "item")));
    }

    /**
     * Puts the items with as few commands as possible, without waiting for room.
     *
     * @return whether there were any items
     * @throws IllegalStateException if there is not enough room; the items that fit were put
     */
    boolean addAll(Collection<? extends E> items) {
        List<Value> values = encoded(items);
        add(values, (int) (maxsize == 0 ? values.size() : Math.min(values.size(), maxsize)));
        return !values.isEmpty();
    }

    private void add(List<Value> values, int mostAtOnce) {
        for (List<Value> part : executor.limits().<Value>batch(mostAtOnce).split(values)) {
            if (!executor.awaitUninterruptibly(requests.offer(part, 0))) {
                if (part.size() == 1) {
                    throw new IllegalStateException("Queue full");
                }
                add(part, part.size() / 2); // there may be room for some of them
            }
        }
    }

    private static long bytesOf(Value value) {
        return (long) value.getSerializedSize() + FIELD_BYTES;
    }
}
