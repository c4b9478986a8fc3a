// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.queue;

import io.holdfast.client.codec.EncodedValue;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.internal.command.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the items that were taken together with others and cannot be decoded. The call returns the other items. The
 * next call of the same instance that takes items throws the exception before it takes anything.
 */
final class UndecodedItems {
    private static final Logger LOG = LoggerFactory.getLogger(UndecodedItems.class);

    private final ObjectRef queue;
    private final Queue<DecodingException> errors = new ConcurrentLinkedQueue<>();

    UndecodedItems(ObjectRef queue) {
        this.queue = queue;
    }

    /**
     * Returns the items that could be decoded, and keeps the exceptions of the others.
     *
     * @throws DecodingException if no item could be decoded
     */
    <E> List<E> separate(TakenItems<E> taken) {
        if (taken.items().isEmpty() && !taken.errors().isEmpty()) {
            throw together(taken.errors(), "");
        }
        for (DecodingException error : taken.errors()) {
            LOG.warn(
                    "item cannot be decoded, the next call that takes items will throw it queue={} error={}",
                    queue,
                    error.getMessage());
            errors.add(error);
        }
        return taken.items();
    }

    /**
     * Throws the kept exceptions as one. Does nothing if there are none.
     *
     * @throws DecodingException with all items that were kept; they are then removed from this object
     */
    void throwKept() {
        List<DecodingException> kept = new ArrayList<>();
        for (DecodingException error = errors.poll(); error != null; error = errors.poll()) {
            kept.add(error);
        }
        if (!kept.isEmpty()) {
            throw together(
                    kept, " It was taken by an earlier method, which returned the other items. Nothing was taken now.");
        }
    }

    /** Combines several exceptions. */
    DecodingException together(List<DecodingException> all, String circumstances) {
        List<EncodedValue> raw = new ArrayList<>();
        all.forEach(each -> raw.addAll(each.raw()));
        DecodingException first = all.get(0);
        String others = all.size() == 1 ? "" : " The same applies to " + (all.size() - 1) + " other items.";
        return new DecodingException(first.getMessage() + circumstances + others, causeOf(first), raw, true);
    }

    private static @Nullable Throwable causeOf(DecodingException error) {
        return error.getCause() == null ? error : error.getCause();
    }
}
