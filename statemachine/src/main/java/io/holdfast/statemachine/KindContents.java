// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.statemachine.array.ArrayContents;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Source;
import io.holdfast.statemachine.dict.DictContents;
import io.holdfast.statemachine.dict.SetContents;
import io.holdfast.statemachine.list.ListContents;
import io.holdfast.statemachine.lock.ElectionContents;
import io.holdfast.statemachine.namespace.NamespaceContents;
import io.holdfast.statemachine.queue.QueueContents;
import io.holdfast.statemachine.ratelimiter.RateLimiterContents;
import io.holdfast.statemachine.value.ValueContents;
import org.jspecify.annotations.Nullable;

/** Registers the adapter of each kind. Unlike {@link Kinds}, it loads no machine, so commands start faster. */
public final class KindContents {
    private KindContents() {}

    /** Returns the adapter for an object; null if its kind has no contents. */
    public static @Nullable ContentAdapter of(Source source) {
        return switch (source.object().getKind()) {
            case KIND_VALUE -> new ValueContents(source);
            case KIND_DICT -> new DictContents(source);
            case KIND_SET -> new SetContents(source);
            case KIND_LIST -> new ListContents(source);
            case KIND_QUEUE -> new QueueContents(source);
            case KIND_NAMESPACE -> new NamespaceContents(source);
            case KIND_ARRAY -> new ArrayContents(source);
            case KIND_ELECTION -> new ElectionContents(source);
            case KIND_RATE_LIMITER -> new RateLimiterContents(source);
            case KIND_LOCK, KIND_RLOCK, KIND_LOCK_TABLE, KIND_READ_WRITE_LOCK, KIND_CONDITION -> null;
            case KIND_SEMAPHORE, KIND_BARRIER, KIND_EVENT, KIND_LATCH, KIND_UNSPECIFIED, UNRECOGNIZED -> null;
        };
    }
}
