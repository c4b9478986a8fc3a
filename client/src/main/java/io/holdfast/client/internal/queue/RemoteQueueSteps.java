// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.queue;

import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.transaction.RemoteRead;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.queue.QueueSteps;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import io.holdfast.protocol.v1.Value;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the steps of a queue. */
record RemoteQueueSteps<E>(QueueRequests requests, BulkPuts<E> bulk) implements QueueSteps<E> {
    @Override
    public Read<Long> size() {
        return RemoteRead.ofCount(requests.executor(), requests.size());
    }

    @Override
    public Step<@Nullable Void> put(E item) {
        return putting(bulk.single(item));
    }

    @Override
    public Step<@Nullable Void> putAll(Collection<? extends E> items) {
        return putting(bulk.forOne(items));
    }

    @Override
    public Step<Long> putDelayed(E item, Duration delay) {
        return RemoteStep.of(requests.executor(), requests.putDelayedAtOnce(bulk.single(item), delay));
    }

    @Override
    public Step<Boolean> cancelDelayed(long ticket) {
        return RemoteStep.of(requests.executor(), requests.cancelDelayed(ticket));
    }

    @Override
    public Step<@Nullable Void> taskDone() {
        return RemoteStep.of(requests.executor(), requests.taskDone(1));
    }

    @Override
    public Step<@Nullable Void> clear() {
        return RemoteStep.of(requests.executor(), requests.clear());
    }

    private Step<@Nullable Void> putting(List<Value> values) {
        return RemoteStep.of(
                requests.executor(),
                new TypedCommand<@Nullable Void>(requests.offer(values, 0).command(), reply -> null));
    }
}
