// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.set;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.transaction.RemoteRead;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.set.SetSteps;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the steps of a set. */
record RemoteSetSteps<E extends @Nullable Object>(SetRequests<E> requests, CommandExecutor executor)
        implements SetSteps<E> {
    @Override
    public Read<Boolean> contains(E element) {
        return RemoteRead.ofFlag(executor, requests.contains(requests.encode(element)));
    }

    @Override
    public Read<Long> size() {
        return RemoteRead.ofCount(executor, requests.size());
    }

    @Override
    public Read<Long> version() {
        return RemoteRead.<Long>ofRevision(
                executor, requests.size().query(), answer -> answer.getSet().getVersion());
    }

    @Override
    public Step<Boolean> add(E element) {
        return RemoteStep.of(executor, requests.add(List.of(requests.encode(element))));
    }

    @Override
    public Step<Boolean> remove(E element) {
        return RemoteStep.of(executor, requests.remove(List.of(requests.encode(element))));
    }

    @Override
    public Step<Boolean> update(Collection<? extends E> remove, Collection<? extends E> add) {
        return RemoteStep.of(executor, requests.update(remove, add));
    }

    @Override
    public Step<@Nullable Void> clear() {
        return RemoteStep.of(executor, requests.clear());
    }
}
