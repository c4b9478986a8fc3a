// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.v1.Parameters;
import io.holdfast.statemachine.array.ArrayContents;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Source;
import io.holdfast.statemachine.contents.Partner;
import io.holdfast.statemachine.dict.DictContents;
import io.holdfast.statemachine.dict.SetContents;
import io.holdfast.statemachine.list.ListContents;
import io.holdfast.statemachine.lock.ElectionContents;
import io.holdfast.statemachine.namespace.NamespaceContents;
import io.holdfast.statemachine.queue.QueueContents;
import io.holdfast.statemachine.ratelimiter.RateLimiterContents;
import io.holdfast.statemachine.value.ValueContents;
import org.jspecify.annotations.Nullable;

/** Registers each kind's adapter and partner. Unlike {@link Kinds}, it loads no machine, so commands start faster. */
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

    /** Returns the other object that parameters may name; null if their kind has no such parameter. */
    public static @Nullable Partner partner(Parameters parameters) {
        return switch (parameters.getKindCase()) {
            case CONDITION ->
                new Partner(
                        "lock",
                        parameters.getCondition().getLock(),
                        true,
                        (to, id) -> to.getConditionBuilder().setLock(id),
                        Parameters.Builder::getRlockBuilder);
            case QUEUE ->
                new Partner(
                        "dead_letter",
                        parameters.getQueue().getDeadLetter(),
                        false,
                        (to, id) -> to.getQueueBuilder().setDeadLetter(id),
                        Parameters.Builder::getQueueBuilder);
            case VALUE, DICT, SET, LIST, NAMESPACE, ARRAY, ELECTION, RATE_LIMITER, LOCK, RLOCK -> null;
            case LOCK_TABLE, READ_WRITE_LOCK, SEMAPHORE, BARRIER, EVENT, LATCH, KIND_NOT_SET -> null;
        };
    }

    /** Returns the id of the other object that parameters name; 0 for none. */
    public static long partnerId(Parameters parameters) {
        Partner partner = partner(parameters);
        return partner == null ? 0 : partner.id();
    }
}
